#pragma once
/// The list of all workloads. The names appear in the options of a run and in `./test sim
/// --workloads`.

#include <array>
#include <string_view>

#include "tests/simulation/workload.hpp"

namespace resalehub::simulation {

std::unique_ptr<workload> make_register_workload(simulated_cluster& cluster);
std::unique_ptr<workload> make_split_workload(simulated_cluster& cluster);
std::unique_ptr<workload> make_deadline_workload(simulated_cluster& cluster);
std::unique_ptr<workload> make_email_workload(simulated_cluster& cluster);
std::unique_ptr<workload> make_outbox_workload(simulated_cluster& cluster);
std::unique_ptr<workload> make_chain_workload(simulated_cluster& cluster);
std::unique_ptr<workload> make_timer_workload(simulated_cluster& cluster);
std::unique_ptr<workload> make_cart_workload(simulated_cluster& cluster);
std::unique_ptr<workload> make_picture_workload(simulated_cluster& cluster);
std::unique_ptr<workload> make_room_workload(simulated_cluster& cluster);
std::unique_ptr<workload> make_member_workload(simulated_cluster& cluster);
std::unique_ptr<workload> make_ban_workload(simulated_cluster& cluster);
std::unique_ptr<workload> make_notice_workload(simulated_cluster& cluster);
std::unique_ptr<workload> make_backup_workload(simulated_cluster& cluster);
std::unique_ptr<workload> make_seller_workload(simulated_cluster& cluster);
std::unique_ptr<workload> make_seller_report_workload(simulated_cluster& cluster);
std::unique_ptr<workload> make_invoice_workload(simulated_cluster& cluster);
std::unique_ptr<workload> make_import_workload(simulated_cluster& cluster);
std::unique_ptr<workload> make_list_workload(simulated_cluster& cluster);
std::unique_ptr<workload> make_region_workload(simulated_cluster& cluster);
std::unique_ptr<workload> make_search_workload(simulated_cluster& cluster);
std::unique_ptr<workload> make_field_search_workload(simulated_cluster& cluster);
std::unique_ptr<workload> make_search_aids_workload(simulated_cluster& cluster);
std::unique_ptr<workload> make_bicycle_workload(simulated_cluster& cluster);
std::unique_ptr<workload> make_bargain_workload(simulated_cluster& cluster);
std::unique_ptr<workload> make_auction_workload(simulated_cluster& cluster);
std::unique_ptr<workload> make_bundle_workload(simulated_cluster& cluster);
std::unique_ptr<workload> make_purchase_workload(simulated_cluster& cluster);
std::unique_ptr<workload> make_money_workload(simulated_cluster& cluster);
std::unique_ptr<workload> make_history_workload(simulated_cluster& cluster);
std::unique_ptr<workload> make_fee_workload(simulated_cluster& cluster);
std::unique_ptr<workload> make_label_workload(simulated_cluster& cluster);
std::unique_ptr<workload> make_trick_workload(simulated_cluster& cluster);
std::unique_ptr<workload> make_extras_workload(simulated_cluster& cluster);
std::unique_ptr<workload> make_erasure_workload(simulated_cluster& cluster);
std::unique_ptr<workload> make_evidence_workload(simulated_cluster& cluster);
std::unique_ptr<workload> make_feed_workload(simulated_cluster& cluster);
std::unique_ptr<workload> make_notification_workload(simulated_cluster& cluster);
std::unique_ptr<workload> make_sign_in_workload(simulated_cluster& cluster);
std::unique_ptr<workload> make_question_workload(simulated_cluster& cluster);
std::unique_ptr<workload> make_resizing_workload(simulated_cluster& cluster);
std::unique_ptr<workload> make_straggler_workload(simulated_cluster& cluster);
std::unique_ptr<workload> make_bad_disk_workload(simulated_cluster& cluster);
std::unique_ptr<workload> make_outage_workload(simulated_cluster& cluster);
std::unique_ptr<workload> make_restore_workload(simulated_cluster& cluster);
std::unique_ptr<workload> make_watcher_workload(simulated_cluster& cluster);
std::unique_ptr<workload> make_wish_workload(simulated_cluster& cluster);
std::unique_ptr<workload> make_takeover_workload(simulated_cluster& cluster);
std::unique_ptr<workload> make_totals_workload(simulated_cluster& cluster);
std::unique_ptr<workload> make_trouble_workload(simulated_cluster& cluster);
std::unique_ptr<workload> make_webhook_workload(simulated_cluster& cluster);

struct workload_row {
  std::string_view name;
  std::unique_ptr<workload> (*make)(simulated_cluster& cluster);
};
/// A seed can draw each of them (workload_mix.hpp). Their checks run in this order.
inline constexpr std::array workload_rows{
    workload_row{"splits", make_split_workload},
    workload_row{"resizing", make_resizing_workload},
    workload_row{"watchers", make_watcher_workload},
    workload_row{"deadlines", make_deadline_workload},
    workload_row{"fields", make_field_search_workload},
    workload_row{"search_aids", make_search_aids_workload},
    workload_row{"evidence", make_evidence_workload},
    workload_row{"notices", make_notice_workload},
    workload_row{"stragglers", make_straggler_workload},
    workload_row{"bad_disk", make_bad_disk_workload},
    workload_row{"outages", make_outage_workload},
    workload_row{"totals", make_totals_workload},
    workload_row{"old_totals", make_totals_workload},
    workload_row{"imports", make_import_workload},
    workload_row{"troubles", make_trouble_workload},
    workload_row{"members", make_member_workload},
    workload_row{"registers", make_register_workload},
    workload_row{"emails", make_email_workload},
    workload_row{"outbox", make_outbox_workload},
    workload_row{"chains", make_chain_workload},
    workload_row{"timers", make_timer_workload},
    workload_row{"carts", make_cart_workload},
    workload_row{"rooms", make_room_workload},
    workload_row{"lists", make_list_workload},
    workload_row{"searches", make_search_workload},
    workload_row{"bicycle", make_bicycle_workload},
    workload_row{"purchases", make_purchase_workload},
    workload_row{"money", make_money_workload},
    workload_row{"feed", make_feed_workload},
    workload_row{"sign_in", make_sign_in_workload},
    workload_row{"questions", make_question_workload},
    workload_row{"notifications", make_notification_workload},
    workload_row{"bans", make_ban_workload},
    workload_row{"backups", make_backup_workload},
    workload_row{"regions", make_region_workload},
    workload_row{"sellers", make_seller_workload},
    workload_row{"wishes", make_wish_workload},
    workload_row{"takeovers", make_takeover_workload},
    // These come last, because their checks advance the clocks.
    workload_row{"webhooks", make_webhook_workload},
    workload_row{"erasures", make_erasure_workload},
    workload_row{"bargains", make_bargain_workload},
    workload_row{"histories", make_history_workload},
    workload_row{"pictures", make_picture_workload},
    workload_row{"bundles", make_bundle_workload},
    workload_row{"auctions", make_auction_workload},
    workload_row{"fees", make_fee_workload},
    workload_row{"labels", make_label_workload},
    workload_row{"tricks", make_trick_workload},
    workload_row{"extras", make_extras_workload},
    workload_row{"seller_report", make_seller_report_workload},
    workload_row{"invoices", make_invoice_workload},
    workload_row{"restores", make_restore_workload},
};

}  // namespace resalehub::simulation
