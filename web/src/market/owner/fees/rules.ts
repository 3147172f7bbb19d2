/**
 * What fee rules mean. The server quotes prices only by the saved rules, so this repeats actors/market/fees.cpp and
 * fee_formula.cpp for those of the draft. Pure functions; amounts are minor units.
 */
import { isWithinCategory } from '../categories/tree';
import type { FeeRule } from '../settings';

export const wholeBp = 10_000;

type Scope = Pick<FeeRule, 'payer' | 'category' | 'currency'>;

/** Returns true if `rule` matches every listing in `scope`. */
const covers = (rule: FeeRule, scope: Scope) =>
  rule.payer === scope.payer &&
  (rule.currency === null || rule.currency === scope.currency) &&
  (rule.category === null || isWithinCategory(scope.category ?? '', rule.category));

/** Returns the index of the first rule that matches everything in `scope`, or -1. */
export const firstMatch = (rules: FeeRule[], scope: Scope) => rules.findIndex((rule) => covers(rule, scope));

/** Returns the index of an earlier rule that leaves no listing to the one at `index`. */
export function hiddenBy(rules: FeeRule[], index: number): number | undefined {
  const first = firstMatch(rules, rules[index]!);
  return first < index ? first : undefined;
}

/** Rounds to the nearest minor unit. Exactly one half goes to the payer. */
function feeOf(rule: FeeRule | undefined, price: number): number {
  if (!rule || price === 0) return 0;
  const share = (BigInt(price) * BigInt(rule.percent_bp) + BigInt(wholeBp / 2 - 1)) / BigInt(wholeBp);
  return Math.min(Math.max(Number(share) + rule.fixed, rule.floor), rule.cap ?? Infinity);
}

/** The fees of one piece, each with the index of its rule, or -1 if no rule matches. */
export function quote(rules: FeeRule[], category: string | null, currency: string, price: number) {
  const buyer = firstMatch(rules, { payer: 'buyer', category, currency });
  const seller = firstMatch(rules, { payer: 'seller', category, currency });
  return {
    buyer: { rule: buyer, fee: feeOf(rules[buyer], price) },
    seller: { rule: seller, fee: Math.min(feeOf(rules[seller], price), price) },
  };
}

/** Keeps the numbers that the owner sees when a rule gets a currency with other decimal places. */
export function shiftAmounts({ fixed, floor, cap }: FeeRule, places: number) {
  const shift = (amount: number) => Math.round(amount * 10 ** places);
  return { fixed: shift(fixed), floor: shift(floor), cap: cap === null ? null : shift(cap) };
}
