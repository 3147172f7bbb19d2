/** The resources of the API under short names. */
import type { components, operations } from './schema';

type Schemas = components['schemas'];

export type Address = Schemas['user_address_view'];
export type Campaign = Schemas['campaign_view'];
export type CampaignSettings = Schemas['campaign_settings_request'];
export type Cart = Schemas['cart_view'];
export type CartLine = Schemas['line_view'];
export type CartProblem = Schemas['cart_line_problem'];
export type Case = Schemas['moderation_case_view'];
export type Policy = Case['reports'][number]['reason'];
export type Rule = Schemas['rule_book_rule'];
export type SupportTicket = Schemas['support_ticket_state'];
export type Checkout = Schemas['checkout_view'];
export type CheckoutUpdate = Schemas['checkout_update_body_request'];
export type Coordinates = Schemas['coordinates'];
export type Place = Schemas['place_view'];
export type Hit = Schemas['search_hit_view'];
export type Coupon = Schemas['coupon_view'];
export type Dispute = Schemas['dispute_view'];
export type ImportJob = Schemas['import_job_view'];
export type ImportNote = Schemas['import_job_line_note'];
export type ImportPreview = Schemas['import_preview_view'];
export type LegalPage = Schemas['legal_pages_summary'];
export type Remedy = Schemas['dispute_remedy_request'];
export type Listing = Schemas['listing_view'];
export type ListingDetails = Omit<Schemas['listing_create_body_request'], 'quantity'>;
export type Offer = Schemas['offer_view'];
export type Message = Schemas['room_message'];
export type DangerSign = NonNullable<Message['warnings']>[number];
export type NotificationPreferences = Schemas['inbox_preferences'];
export type Order = Schemas['order_view'];
export type Question = Schemas['question_view'];
export type Review = Schemas['review_view'];
export type SavedSearch = Schemas['saved_searches_view'];
export type Criteria = Schemas['search_criteria_request'];
export type Room = Schemas['room_view'];
export type WebhookEndpoint = Schemas['webhook_endpoint_view'];

/** The filters of `GET /v1/listings`. */
export type Filters = NonNullable<operations['get_v1_listings']['parameters']['query']>;
export type SearchFilters = NonNullable<operations['get_v1_search']['parameters']['query']>;

/** The body of the successful response of an operation. */
type Body<Name extends keyof operations> = operations[Name] extends {
  responses: { 200: { content: { 'application/json': infer Response } } };
}
  ? Response
  : never;
export type CouponPage = Body<'get_v1_me_seller_coupons'>;
export type OfferPage = Body<'get_v1_offers'>;
export type ListingPage = Body<'get_v1_listings'>;
export type NotificationPage = Body<'get_v1_notifications'>;
export type OrderPage = Body<'get_v1_orders'>;
export type SearchPage = Body<'get_v1_search'>;
export type StatementPage = Body<'get_v1_disputes_id_messages'>;
export type QuestionPage = Body<'get_v1_listings_id_questions'>;
export type ReviewPage = Body<'get_v1_users_id_reviews'>;
export type WishPage = Body<'get_v1_me_wishlist'>;
export type RoomPage = Body<'get_v1_rooms'>;
export type WebhookDeliveryPage = Body<'get_v1_webhook_endpoints_id_deliveries'>;
