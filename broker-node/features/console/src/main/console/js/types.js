// Types that the console's modules share. The node's responses are protobuf's JSON, in which 64-bit integers are strings.

/**
 * What h() returns, text, or a list of them. null, undefined and false render nothing.
 * @typedef {unknown} View
 */

/**
 * The response of /api/v1/console.
 * @typedef {object} About
 * @property {string} version
 * @property {boolean} readOnly
 * @property {boolean} acceptsPasswords
 * @property {boolean} acceptsTokens
 * @property {boolean} acceptsTickets
 * @property {boolean} singleSignOn
 * @property {string} clientCertificates "none", "requested" or "required"
 * @property {string} certificateSubject
 * @property {string[]} aclResourceTypes
 * @property {string[]} aclOperations
 */

/**
 * What a page gets from the console.
 * @typedef {object} App
 * @property {About} about
 * @property {(call: string) => any} body the latest response to one of the page's calls
 * @property {(call: string) => string | undefined} refusal why the node rejected the call
 * @property {() => string} address where clients reach this node
 * @property {() => void} draw
 * @property {() => void} watch subscribes to the page's calls, after they have changed
 * @property {() => Record<string, string>} parameters those in the page's URL
 * @property {(parameters: Record<string, string>) => void} remember puts them in the page's URL
 */

/**
 * @typedef {object} Page
 * @property {string} title
 * @property {() => string[]} calls the API calls to keep up to date
 * @property {() => View} view
 * @property {(call: string, body: any) => void} [take] receives each response
 * @property {() => void} [leave] stops the page's own requests
 */

/** @typedef {Record<string, string>} Values the fields of a form, by name */

export {};
