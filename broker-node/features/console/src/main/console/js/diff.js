// A line diff: the longest common subsequence of what lies between the common start and end.

/** Beyond this many pairs of lines, the middle is shown as replaced. */
const PAIRS_MAX = 4_000_000;

/**
 * @param {string[]} a
 * @param {string[]} b
 * @returns {[" " | "-" | "+", string][]}
 */
export function diff(a, b) {
  let start = 0;
  let end = 0;
  const shorter = Math.min(a.length, b.length);
  while (start < shorter && a[start] === b[start]) start++;
  while (start + end < shorter && a.at(-1 - end) === b.at(-1 - end)) end++;
  const [n, m] = [a.length - start - end, b.length - start - end];
  const common = n * m > PAIRS_MAX ? [] : Array.from({ length: n + 1 }, () => new Uint16Array(m + 1));
  for (let i = common.length - 2; i >= 0; i--) {
    for (let j = m - 1; j >= 0; j--) {
      common[i][j] = a[start + i] === b[start + j] ? common[i + 1][j + 1] + 1 : Math.max(common[i + 1][j], common[i][j + 1]);
    }
  }
  /** @type {[" " | "-" | "+", string][]} */
  const lines = a.slice(0, start).map((line) => [" ", line]);
  for (let i = 0, j = 0; i < n || j < m;) {
    if (i < n && j < m && a[start + i] === b[start + j]) {
      lines.push([" ", a[start + i++]]);
      j++;
    } else if (j === m || (i < n && (!common.length || common[i + 1][j] >= common[i][j + 1]))) {
      lines.push(["-", a[start + i++]]);
    } else {
      lines.push(["+", b[start + j++]]);
    }
  }
  for (const line of a.slice(a.length - end)) lines.push([" ", line]);
  return lines;
}
