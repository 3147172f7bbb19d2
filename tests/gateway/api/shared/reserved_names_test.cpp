#include "gateway/api/shared/reserved_names.hpp"

#include <catch2/catch.hpp>

namespace resalehub {
namespace {

void check_posing(bool expected, const char* market, std::initializer_list<const char*> names) {
  for (const std::string name : names) {
    INFO(name);
    CHECK(poses_as_market(name, market) == expected);
  }
}

}  // namespace

TEST_CASE("the market's name and staff words are reserved, also in disguise") {
  check_posing(true, "Resale Hub", {"Resale Hub",       "resalehub",    "Anna of Resale-Hub",
                                    "ResaIe Hub",       "R3sal3 Hub!",  "Rеsаlе Нub",
                                    "resalehubsupport", "Support",      "Ѕuрроrt",
                                    "Supp0rt",          "5upport24",    "S u p p o r t",
                                    "sup\u200bport",    "ꜱᴜᴘᴘᴏʀᴛ",      "AnnaSupport",
                                    "supportteam",      "Adrnin",       "Adm!n",
                                    "@admin",           "Payment Team", "Team 24",
                                    "Kundendienst",     "Käuferschutz", "Atención al cliente",
                                    "Service client",   "L'équipe",     "Modérateur",
                                    "Anna ✔️",      "Anna ✅"});
}

TEST_CASE("honest names that contain a reserved word are free") {
  check_posing(false, "Resale Hub",
               {"", "42", "Staffan", "Stafford", "Steffi", "Badminton Ben", "Modesto", "Model",
                "Adelaide", "Ahmad Minhas", "Leeds supporter", "Anna's Bike Service", "Team Rocket",
                "Resale Queen", "Hubert", "Ольга", "李明", "De la Cruz"});
  check_posing(false, "", {"Anna"});
}

TEST_CASE("a market's name of one word may stand among other words") {
  check_posing(true, "Vintage",
               {"Vintage", "V1ntage", "The Vintage Team", "vintage.com", "Anna, Vintage Team"});
  check_posing(false, "Vintage", {"Vintage Anna", "Anna's vintage shop"});
  check_posing(true, "Барахолка", {"барахолка", "БАРАХОЛКА"});
}

TEST_CASE("a word of the market's name is reserved only beside a word of an office") {
  for (const auto* name : {"Kiez Team", "Kiez Market", "Trust & Safety", "Sarah from Payments"})
    CHECK(poses_as_market(name, "Kiez Markt"));
  for (const auto* name : {"Kiez", "Kiez Anna"}) CHECK_FALSE(poses_as_market(name, "Kiez Markt"));
}

}  // namespace resalehub
