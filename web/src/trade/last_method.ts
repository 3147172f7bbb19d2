/** The payment method with which the signed-in person has last paid in this browser. */
import { stripeKey } from './checkout_card';

/** The cards of the sandbox. */
export const methods = [
  'pm_card_visa',
  'pm_card_visa_chargeDeclined',
  'pm_card_authenticationRequired',
  'pm_sandbox_timeout',
] as const;

const key = 'paid with';

/** A token of Stripe's form pays only once, so only a card of the sandbox is kept. */
export function keepMethod(personId: string, method: string) {
  if (!stripeKey && methods.some((one) => one === method)) localStorage.setItem(key, `${personId} ${method}`);
}

export const lastMethod = (personId: string) =>
  stripeKey ? undefined : methods.find((one) => localStorage.getItem(key) === `${personId} ${one}`);
