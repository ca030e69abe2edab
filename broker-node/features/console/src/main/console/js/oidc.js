// Single sign-on: the trip to the identity provider and back. Only the node calls the provider's API.
import { forgetCredentials, keepOidcSession, oidc } from "./api.js";

const HOME = new URL(".", location.href);
const ATTEMPT = `kq-oidc-attempt${HOME.pathname}`;
const SIGNED_OUT = `kq-oidc-signed-out${HOME.pathname}`;

/** The provider's own session outlives ours, and would sign the same user in again without asking. */
export const askForCredentialsNextTime = () => localStorage.setItem(SIGNED_OUT, "true");

/** Leaves this page for the provider's. */
export async function startSingleSignOn() {
  const login = await oidc("start", { redirectUri: HOME.href, reauthenticate: localStorage.getItem(SIGNED_OUT) !== null });
  sessionStorage.setItem(ATTEMPT, JSON.stringify({ login, hash: location.hash }));
  location.assign(login.authorizationUrl);
}

/**
 * Signs in if the provider has just sent the browser here, and returns to the page where the user started.
 * @returns {Promise<string>} why that failed; otherwise empty
 */
export async function completeSingleSignOn() {
  const callbackQuery = location.search.slice(1);
  if (!new URLSearchParams(callbackQuery).has("state")) return "";
  const attempt = JSON.parse(sessionStorage.getItem(ATTEMPT) ?? "null");
  sessionStorage.removeItem(ATTEMPT);
  history.replaceState(null, "", HOME.href + (attempt?.hash ?? ""));
  if (!attempt) return "This sign-in was not started in this tab, or was already used.";
  try {
    const session = await oidc("complete", { ...attempt.login, callbackQuery });
    forgetCredentials();
    keepOidcSession(session);
    localStorage.removeItem(SIGNED_OUT);
    return "";
  } catch (failure) {
    return /** @type {Error} */ (failure).message;
  }
}
