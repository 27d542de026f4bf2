// An OpenID Connect provider for a lab. Any name signs in without a password. See ../lib/lab_oidc.py.
import { generateKeyPairSync, randomUUID } from "node:crypto";
import { readFileSync } from "node:fs";
import http from "node:http";
import https from "node:https";
import { text } from "node:stream/consumers";
import Provider from "oidc-provider";

const settings = JSON.parse(readFileSync(process.argv[2]));
const signingKey = generateKeyPairSync("rsa", { modulusLength: 2048 }).privateKey.export({ format: "jwk" });

// Like a company's provider, it has no consent page and lists many groups, so that a session fills several cookies.
const groups = Array.from({ length: 80 }, () => randomUUID());
const provider = new Provider(settings.issuer, {
  clients: [{ ...settings.client, grant_types: ["authorization_code", "refresh_token"] }],
  jwks: { keys: [signingKey] },
  cookies: { keys: [randomUUID()] },
  claims: { email: ["email"], profile: ["preferred_username", "groups"] },
  conformIdTokenClaims: false,
  features: { devInteractions: { enabled: false } },
  findAccount: (_, sub) => ({ accountId: sub, claims: () => ({ sub, preferred_username: sub, groups }) }),
  pkce: { required: () => true },
  issueRefreshToken: () => true,
  // The strictest case: a second use of a refresh token ends the session.
  rotateRefreshToken: true,
  ttl: { AccessToken: 120, IdToken: 120 },
});

async function signIn(request, response) {
  const { params } = await provider.interactionDetails(request, response);
  if (request.method === "GET") {
    response.setHeader("content-type", "text/html");
    return response.end('<form method="post"><label>Name <input name="name"></label><button>Continue</button></form>');
  }
  const accountId = new URLSearchParams(await text(request)).get("name");
  const grant = new provider.Grant({ accountId, clientId: params.client_id });
  grant.addOIDCScope(params.scope);
  await provider.interactionFinished(request, response, { login: { accountId }, consent: { grantId: await grant.save() } });
}

const protocol = provider.callback();
const { hostname, port } = new URL(settings.issuer);
https
  .createServer({ key: settings.key, cert: settings.certificate }, (request, response) =>
    request.url.startsWith("/interaction/")
      ? signIn(request, response).catch((error) => response.writeHead(400).end(String(error)))
      : protocol(request, response),
  )
  .listen(port, hostname, () => http.createServer((_, response) => response.end()).listen(settings.ready_port, hostname));
