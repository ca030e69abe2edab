// Derives a SCRAM credential (RFC 5802, section 3), so that a new password never leaves the browser.

const ITERATIONS = 4096;
const SALT_BYTES = 24;

/** @param {ArrayBuffer | Uint8Array} bytes */
const base64 = (bytes) => btoa(String.fromCharCode(...new Uint8Array(bytes)));

/**
 * A ScramCredential message.
 * @param {string} password
 * @param {number} bits of the mechanism's hash: 256 or 512
 */
export async function scramCredential(password, bits) {
  if (!isSecureContext) throw new Error("Setting a password needs HTTPS or localhost. Use kq users instead.");
  const { subtle } = crypto;
  const hash = `SHA-${bits}`;
  const utf8 = new TextEncoder();
  const salt = crypto.getRandomValues(new Uint8Array(SALT_BYTES));
  const material = await subtle.importKey("raw", utf8.encode(password), "PBKDF2", false, ["deriveBits"]);
  const salted = await subtle.deriveBits({ name: "PBKDF2", hash, salt, iterations: ITERATIONS }, material, bits);
  const key = await subtle.importKey("raw", salted, { name: "HMAC", hash }, false, ["sign"]);
  const hmac = (/** @type {string} */ text) => subtle.sign("HMAC", key, utf8.encode(text));
  return {
    iterations: ITERATIONS,
    salt: base64(salt),
    storedKey: base64(await subtle.digest(hash, await hmac("Client Key"))),
    serverKey: base64(await hmac("Server Key")),
  };
}
