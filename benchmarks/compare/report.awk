# From rows.txt and the samples (row, product, value, run) to the table, or to its first columns.
function number(value) {
  if (value == "") return "-"
  if (value >= 10000) return sprintf("%.0f k", value / 1000)
  return sprintf(value >= 100 ? "%.0f" : value >= 10 ? "%.1f" : "%.2f", value)
}
function median(key,   sorted, n, i, j, v) {
  n = split(samples[key], sorted, " ")
  if (n == 0) return "" # a measurement that failed is no 0, which would meet a goal
  for (i = 2; i <= n; i++) {
    v = sorted[i] + 0
    for (j = i - 1; j > 0 && sorted[j] + 0 > v; j--) sorted[j + 1] = sorted[j]
    sorted[j + 1] = v
  }
  low[key] = sorted[1]; high[key] = sorted[n]
  return n % 2 ? sorted[(n + 1) / 2] : (sorted[n / 2] + sorted[n / 2 + 1]) / 2
}
function meets(goal, better, kq, ratio,   is) {
  is = goal ~ /x$/ ? ratio : kq
  return goal != "" && is != "" && (better == "more" ? is >= goal + 0 : is <= goal + 0)
}
function row(a, b, c, d, e, f, g,   i, cells, line) {
  cells[1] = a; cells[2] = b; cells[3] = c; cells[4] = d; cells[5] = e; cells[6] = f; cells[7] = g
  rows++
  for (i = 1; i <= 7; i++) {
    cell[rows, i] = cells[i]
    if (length(cells[i]) > width[i]) width[i] = length(cells[i])
  }
}
BEGIN {
  FS = "\t"
  if (!columns) columns = 7
  name["kq"] = "kq"; name["kafka"] = "Kafka"; name["nats"] = "NATS"; name["bare"] = "bare log"
  row("workload", name[own], name[other], "ratio", "spread " name[own] "; " name[other], "hold / aim", "run")
}
FILENAME != rowsFile { samples[$1, $2] = samples[$1, $2] " " $3; run[$1] = $4; next }
/^#/ { next }
{
  sub(/ +$/, "") # else the last goal would not end in its x
  split($0, field, / *\| */)
  id = field[1]; unit = field[3]; goals = field[5] (field[6] == "" ? "" : " / " field[6])
  if (!(id in run)) next
  kq = median(id SUBSEP own); beside = median(id SUBSEP other)
  ratio = kq != "" && beside != "" && beside > 0 ? kq / beside : ""
  reached = !meets(field[5], field[4], kq, ratio) ? " missed" : meets(field[6], field[4], kq, ratio) ? " aim" : " held"
  if (goals == "") reached = ""
  row(field[2] ", " unit, number(kq), number(beside), ratio == "" ? "-" : sprintf("%.2fx", ratio),
    number(low[id, own]) "-" number(high[id, own]) "; " number(low[id, other]) "-" number(high[id, other]),
    (reached == "" ? "" : goals ":" reached), run[id])
}
END {
  for (r = 1; r <= rows; r++) {
    line = "|"
    for (i = 1; i <= columns; i++) line = line sprintf(i == 1 || i >= 5 ? " %-*s |" : " %*s |", width[i], cell[r, i])
    print line
    if (r == 1) {
      line = "|"
      for (i = 1; i <= columns; i++) { dashes = sprintf("%*s", width[i] + 1, ""); gsub(/ /, "-", dashes); line = line dashes (i == 1 || i >= 5 ? "-" : ":") "|" }
      print line
    }
  }
}
