// What a form holds, as a part of its address. Addresses are shared and stay in the browser's history, so they get no secret.

/** Fields that hold a secret. Their names count only as a whole, since a deployment may well be called "password-reset". */
const SECRET_FIELD = /^pass(word)?$/i;
/** Settings that take a secret, an ACL rule that gives a password, and a private key, however a line was split. */
const SECRET_TEXT = /requirepass|(master|primary)auth|(auth|sentinel|file)-pass\b|\s[<>]\S|PRIVATE KEY/i;
/** The login in a URL such as redis://user:password@host. */
const LOGIN = /(?<=:\/\/)\S*@/g;

/** @param {string} name @param {unknown} value */
function withoutSecret(name, value) {
  if (typeof value === "object") return value;
  if (SECRET_FIELD.test(name) || SECRET_TEXT.test(`${name} ${value}`)) return undefined;
  return typeof value === "string" ? value.replace(LOGIN, "") : value;
}

/** @param {object} draft */
export const inAddress = (draft) => encodeURIComponent(JSON.stringify(draft, withoutSecret));
