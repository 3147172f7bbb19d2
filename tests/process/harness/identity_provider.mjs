// An OpenID Connect provider that demands PKCE, and signs in the person in the cookie `person`.
import Provider from 'oidc-provider';

const [port, redirect] = process.argv.slice(2);
const provider = new Provider(`http://127.0.0.1:${port}`, {
  clients: [{ client_id: 'shop', client_secret: 'open: sesame+', redirect_uris: [redirect] }],
  pkce: { required: () => true },
  claims: { email: ['email', 'email_verified'], profile: ['name'] },
  features: { devInteractions: { enabled: false } },
  findAccount: (_, sub) => ({
    accountId: sub,
    claims: () => ({ sub, name: 'Ida', email: sub, email_verified: !sub.startsWith('unverified') }),
  }),
});
provider.use(async (context, next) => {
  if (!context.path.startsWith('/interaction/')) return next();
  const accountId = context.cookies.get('person', { signed: false });
  const grant = new provider.Grant({ accountId, clientId: 'shop' });
  grant.addOIDCScope('openid email profile');
  const result = { login: { accountId }, consent: { grantId: await grant.save() } };
  context.redirect(await provider.interactionResult(context.req, context.res, result));
});
provider.listen(port, '127.0.0.1', () => console.log('ready'));
