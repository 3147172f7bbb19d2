#include "gateway/api/dispute_page.hpp"

#include "gateway/auth/base64url.hpp"
#include "gateway/auth/digest.hpp"

namespace resalehub {
namespace {

constexpr std::string_view dispute_page_html = R"(<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width">
<title>Disputes</title>
<style>
  body { max-width: 46rem; margin: 2rem auto; padding: 0 1rem; font: 1rem/1.5 system-ui }
  label, textarea { display: block; margin: .5rem 0; width: 100% }
  input, select, textarea, button { font: inherit }
  li { white-space: pre-wrap; overflow-wrap: anywhere }
  #problem { position: sticky; top: 0; background: white; color: #b3261e }
</style>
<main>
<h1><a href="/disputes">Disputes</a></h1>
<p id="problem" role="alert"></p>
<form id="access" hidden>
  <label>Admin token <input name="token" type="password" required></label>
  <button>Continue</button>
</form>
<div id="content"></div>
<form id="decision" hidden>
  <h2>Decide</h2>
  <label>Outcome <select name="outcome" required>
    <option value="">Choose
    <option value="refund_full">Full refund
    <option value="refund_partial">Partial refund
    <option value="return_then_refund">Refund after a return
    <option value="release">The seller keeps the money
  </select></label>
  <label>Amount of a partial refund <input name="amount" type="number" min="0" step="any"></label>
  <label>Reasons, shown to both sides <textarea name="note" rows="4" required></textarea></label>
  <label><input name="final" type="checkbox"> Exclude an appeal</label>
  <button>Decide</button>
</form>
</main>
)";

// Texts of users become text nodes only, never HTML.
constexpr std::string_view dispute_page_script = R"(
const [problem, access, content, decision] =
  ['problem', 'access', 'content', 'decision'].map((id) => document.getElementById(id));
const report = (error) => (problem.textContent = error.message);
const format = (currency) => new Intl.NumberFormat('en', { style: 'currency', currency });
const scale = (currency) => 10 ** format(currency).resolvedOptions().maximumFractionDigits;
const money = (one) => (one ? format(one.currency).format(one.amount / scale(one.currency)) : '');
const time = (at) => new Date(at).toLocaleString();
const words = (name) => name.replaceAll('_', ' ');
const remedy = (one) => `${words(one.outcome)} ${money(one.amount)}`.trim();
const parcel = (one) => (one ? `${one.carrier} ${one.tracking_number ?? ''}` : 'no parcel');

function element(tag, ...children) {
  const made = document.createElement(tag);
  made.append(...children);
  return made;
}
function section(title, lines) {
  const items = (lines.length ? lines : ['None']).map((line) => element('li', line));
  return element('section', element('h2', title), element('ul', ...items));
}

async function call(path, body, headers = {}) {
  if (sessionStorage.token) headers.Authorization = `Bearer ${sessionStorage.token}`;
  if (body) headers['Content-Type'] = 'application/json';
  const method = body ? 'POST' : 'GET';
  const response = await fetch(`/admin/${path}`, { method, headers, body: JSON.stringify(body) });
  const json = await response.json();
  access.hidden = response.status !== 401;
  if (response.ok) return json;
  if (response.status === 412) throw new Error('The dispute has changed. Reload the page.');
  throw new Error(json.errors?.[0]?.detail ?? json.detail);
}
async function statements(path, cursor) {
  const { data, page } = await call(`${path}?limit=100${cursor ? `&cursor=${cursor}` : ''}`);
  const lines = data.map((one) =>
    `${time(one.created_at)}, ${one.by}${one.from_chat ? ' in the chat' : ''}: ${one.text}`);
  return page.has_more ? lines.concat(await statements(path, page.next_cursor)) : lines;
}

async function showList() {
  const { data, page } = await call('disputes?limit=100');
  const links = data.filter((one) => one.status === 'under_review').map((one) => {
    const due = Date.parse(one.deadline_at) < Date.now() ? 'overdue since' : 'due';
    const text = `${one.title}, ${money(one.amount)}, ${due} ${time(one.deadline_at)}`;
    return Object.assign(element('a', text), { href: `#${one.id}` });
  });
  content.replaceChildren(section(page.has_more ? 'The 100 most urgent' : 'To decide', links));
}

async function showDispute(id) {
  const path = `disputes/${encodeURIComponent(id)}`;
  const one = await call(path);
  const order = await call(`orders/${one.order_id}`);
  const back = order.return;
  content.replaceChildren(
    section(one.title, [
      `Status: ${words(one.status)}`,
      `Buyer: ${one.buyer.display_name}; seller: ${one.seller.display_name}`,
      `Opened ${time(one.opened_at)} by ${one.opened_by}: ${words(one.reason)}`,
      one.description,
      `In dispute: ${money(one.amount)}; wanted: ${words(one.desired_outcome ?? 'not stated')}`,
      one.resolution && `Decision: ${remedy(one.resolution)}. ${one.resolution.note ?? ''}`,
    ].filter(Boolean)),
    section('Order', [
      `${order.id}; payment: ${words(order.payment_status)}`,
      ...order.lines.map((line) => `${line.quantity} x ${line.title}, ${money(line.paid)}`),
      `Delivery: ${order.fulfilment.method}, ${parcel(order.fulfilment.shipment)}`,
      back && `Return: ${parcel(back.shipment)}. ${back.reason ?? ''}`,
      back?.rejection && `Return rejected: ${back.rejection}`,
    ].filter(Boolean)),
    section('Proposals', one.proposals.map((made) => `${made.by}: ${remedy(made)}`)),
    section('Messages', await statements(`${path}/messages`)),
    section('Evidence', await statements(`${path}/evidence`)));
  decision.hidden = !one.allowed_actions.includes('resolve');
  decision.onsubmit = (event) => {
    event.preventDefault();
    const { outcome, amount, note, final } = Object.fromEntries(new FormData(decision));
    const { currency } = one.amount;
    const part = amount ? { amount: Math.round(amount * scale(currency)), currency } : null;
    // The decision applies only to the version that the operator has read.
    const headers = { 'Idempotency-Key': `page-${one.version}`, 'If-Match': `"v${one.version}"` };
    call(`${path}/resolve`, { outcome, amount: part, note, final: !!final }, headers)
      .then(show, report);
  };
}

function show() {
  problem.textContent = '';
  decision.hidden = true;
  decision.reset();
  (location.hash ? showDispute(location.hash.slice(1)) : showList()).catch(report);
}
access.onsubmit = (event) => {
  event.preventDefault();
  sessionStorage.token = access.elements.token.value;
  show();
};
onhashchange = show;
show();
)";

std::string dispute_page_policy() {
  return "default-src 'none'; connect-src 'self'; style-src 'unsafe-inline'; form-action 'none'; "
         "frame-ancestors 'none'; script-src 'sha256-" +
         to_base64url(sha256_digest(dispute_page_script)) + "='";
}

}  // namespace

handler_result show_dispute_page(request_context&) {
  http_response page;
  page.content_type = "text/html; charset=utf-8";
  page.fields.emplace_back("Content-Security-Policy", dispute_page_policy());
  page.body.append(dispute_page_html)
      .append("<script type=\"module\">")
      .append(dispute_page_script)
      .append("</script>\n");
  co_return page;
}

}  // namespace resalehub
