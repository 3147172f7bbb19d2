import { buyerFee } from '../market/fee_formula';
import type { Money } from '../texts/format';
import type { Auction } from './queries';

/** The market's fee quote would be wrong after a change of the fees, because an auction keeps those of its start. */
export const withBuyerFee = (price: Money, formula: Auction['buyer_fee']): Money => ({
  ...price,
  amount: price.amount + buyerFee(formula, price.amount),
});
