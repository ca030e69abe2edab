// The sign-in dialog, with the methods that the node accepts.
import { signInWithPassword, signInWithTicket, signInWithToken } from "./api.js";
import { ask, field, input, select } from "./dialog.js";
import { h } from "./dom.js";
import { startSingleSignOn } from "./oidc.js";
import { problem, warning } from "./ui.js";

/** @import {About, Values} from "./types.js" */

/** @param {About} about */
export const lacksCertificate = (about) => about.clientCertificates !== "none" && !about.certificateSubject;

/** @param {About} about */
export const needsCertificate = (about) => about.clientCertificates === "required" && !about.certificateSubject;

/**
 * The values and labels of the methods that the node accepts, the preferred one first.
 * @param {About} about
 */
function methodsOf(about) {
  /** @type {[string, string][]} */
  const methods = about.singleSignOn ? [["oidc", "Single sign-on"]] : [];
  if (about.acceptsTickets && !needsCertificate(about)) methods.push(["ticket", "Kerberos"]);
  if (about.acceptsPasswords && !needsCertificate(about)) methods.push(["password", "User name and password"]);
  if (about.acceptsTokens && !needsCertificate(about)) methods.push(["token", "JWT"]);
  return methods;
}

/** @param {About} about */
const hasForm = (about) => methodsOf(about).length > 0;

/** @param {About} about */
export const canSignIn = (about) => hasForm(about) || lacksCertificate(about);

function certificateSteps() {
  if (location.protocol !== "https:") {
    return h("p", {}, "A browser can present a client certificate only over TLS. The admin port uses TLS if ",
      h("code", {}, "admin.listener"), " is not a loopback address.");
  }
  return h("ol", {},
    h("li", {}, "Pack your client certificate and its key into one file:",
      h("pre", {}, "openssl pkcs12 -export -in client.pem -inkey client.key -out client.p12")),
    h("li", {}, "Import that file in your browser's certificate settings."),
    h("li", {}, "Restart the browser, open this page and select the certificate."));
}

/**
 * @param {About} about
 * @param {string} reason why the previous credentials ended; may be empty
 * @param {() => void} succeeded also called if the dialog was closed while the node checked the credentials
 */
export function signIn(about, reason, succeeded) {
  if (!hasForm(about)) return ask({ title: "Sign in with a certificate", body: [problem(reason), certificateSteps()] });
  const methods = methodsOf(about);
  const methodOf = (/** @type {Values} */ values) => values.method ?? methods[0][0];
  return ask({
    title: "Sign in",
    body: (values) => [
      problem(reason),
      !isSecureContext && warning("This connection is not encrypted. Others on the network can read your credentials."),
      methods.length > 1 && field("Method", select("method", methods)),
      methodOf(values) === "oidc" && h("p", { key: "oidc" }, "You continue at your organization's identity provider."),
      methodOf(values) === "ticket" && h("p", { key: "ticket" }, "Your browser presents your Kerberos ticket."),
      methodOf(values) === "password" && [
        field("User name", h("input", { name: "user", required: true, autofocus: true, autocomplete: "username", spellcheck: "false" })),
        field("Password", h("input", { name: "password", type: "password", required: true, autocomplete: "current-password" })),
      ],
      methodOf(values) === "token" && field("Token", input("token", { type: "password", required: true }),
        "A JWT from your identity provider. It is kept in this tab until you sign out or close the tab."),
      lacksCertificate(about) && h("details", { key: "certificate" }, h("summary", {}, "Use a client certificate"), certificateSteps()),
    ],
    button: "Sign in",
    act: async (values) => {
      if (methodOf(values) === "oidc") {
        await startSingleSignOn();
        return;
      }
      if (methodOf(values) === "ticket") await signInWithTicket();
      else await (methodOf(values) === "password" ? signInWithPassword(values.user, values.password) : signInWithToken(values.token));
      succeeded();
    },
  });
}
