/** Opens the cart of the signed-in person, or that of a guest. */
import { api, bodyOf, Problem } from './client';
import { exclusively, guestToken, hasSession, setGuestToken } from './session';

/** Returns null for a visitor who has not added anything yet, or whose guest token has ended. */
export async function findCart() {
  if (!hasSession() && !guestToken()) return null;
  try {
    return await bodyOf(api.POST('/v1/carts', { body: {} }));
  } catch (error) {
    if (hasSession() || !(error instanceof Problem) || error.status !== 401) throw error;
    setGuestToken(undefined);
    return null;
  }
}

/** Returns the cart, and makes a visitor a guest if necessary. All tabs share one guest. */
export function openCart() {
  return exclusively('resalehub.guest', async () => {
    const cart = await findCart();
    if (cart) return cart;
    setGuestToken((await bodyOf(api.POST('/v1/auth/guest', { body: {} }))).access_token);
    return bodyOf(api.POST('/v1/carts', { body: {} }));
  });
}
