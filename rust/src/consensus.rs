//! The C interface that raft.h documents. Every function catches panics, because unwinding into
//! C++ is undefined: the group then has failed, and keeps the panic's message.

mod group;
mod history;
mod members;
mod peers;
mod tail;

use crate::{borrowed, catch_panic};
use group::Group;

pub struct Guarded {
    group: Option<Group>,
    failure: String,
}

/// Calls `act` unless the group has failed. If `act` panics, the group has failed from then on.
fn guard<R: Default>(group: *mut Guarded, act: impl FnOnce(&mut Group) -> R) -> R {
    // SAFETY: the caller passes what `resalehub_raft_start` returned, and uses it on one thread at
    // a time.
    let guarded = unsafe { &mut *group };
    let Some(inner) = guarded.group.as_mut() else { return R::default() };
    let outcome = catch_panic(|| {
        let answer = act(inner);
        inner.restore_election_ticks();
        answer
    });
    outcome.unwrap_or_else(|failure| {
        guarded.failure = failure;
        // The panic may have left the group inconsistent.
        let broken = guarded.group.take();
        let _ = catch_panic(|| drop(broken));
        R::default()
    })
}

/// Returns the bytes that `act` returns; none if the group has failed. The group owns the bytes.
///
/// # Safety
/// `size` must be valid for a write.
unsafe fn lend(
    group: *mut Guarded,
    size: *mut usize,
    act: impl FnOnce(&mut Group) -> &[u8],
) -> *const u8 {
    let (start, length) = guard(group, |inner| {
        let bytes = act(inner);
        (bytes.as_ptr() as usize, bytes.len())
    });
    unsafe { *size = length };
    start as *const u8
}

#[unsafe(no_mangle)]
pub unsafe extern "C" fn resalehub_raft_start(start: *const u8, size: usize) -> *mut Guarded {
    let bytes = unsafe { borrowed(start, size) };
    let guarded = match catch_panic(|| Group::start(bytes)) {
        Ok(group) => Guarded { group: Some(group), failure: String::new() },
        Err(failure) => Guarded { group: None, failure },
    };
    Box::into_raw(Box::new(guarded))
}

#[unsafe(no_mangle)]
pub unsafe extern "C" fn resalehub_raft_free(group: *mut Guarded) {
    let _ = catch_panic(|| drop(unsafe { Box::from_raw(group) }));
}

#[unsafe(no_mangle)]
pub extern "C" fn resalehub_raft_tick(group: *mut Guarded) {
    guard(group, |inner| inner.tick())
}

#[unsafe(no_mangle)]
pub extern "C" fn resalehub_raft_tick_heartbeats(group: *mut Guarded) {
    guard(group, |inner| inner.tick_heartbeats())
}

#[unsafe(no_mangle)]
pub extern "C" fn resalehub_raft_campaign(group: *mut Guarded) {
    guard(group, |inner| inner.campaign())
}

#[unsafe(no_mangle)]
pub extern "C" fn resalehub_raft_announce_commit(group: *mut Guarded) {
    guard(group, |inner| inner.announce_commit())
}

#[unsafe(no_mangle)]
pub unsafe extern "C" fn resalehub_raft_step(
    group: *mut Guarded,
    bytes: *const u8,
    size: usize,
) -> u8 {
    let message = unsafe { borrowed(bytes, size) };
    guard(group, |inner| inner.step(message) as u8)
}

#[unsafe(no_mangle)]
pub unsafe extern "C" fn resalehub_raft_forget_progress(group: *mut Guarded, member: u64) {
    guard(group, |inner| inner.forget_progress(member))
}

#[unsafe(no_mangle)]
pub unsafe extern "C" fn resalehub_raft_propose(
    group: *mut Guarded,
    bytes: *const u8,
    size: usize,
) -> u64 {
    let data = unsafe { borrowed(bytes, size) };
    guard(group, |inner| inner.propose(data))
}

#[unsafe(no_mangle)]
pub extern "C" fn resalehub_raft_read_index(group: *mut Guarded, context: u64) -> u8 {
    guard(group, |inner| u8::from(inner.read_index(context)))
}

#[unsafe(no_mangle)]
pub extern "C" fn resalehub_raft_set_election_ticks(group: *mut Guarded, ticks: u64) {
    guard(group, |inner| inner.set_election_ticks(ticks))
}

#[unsafe(no_mangle)]
pub extern "C" fn resalehub_raft_step_down(group: *mut Guarded) {
    guard(group, |inner| inner.step_down())
}

#[unsafe(no_mangle)]
pub extern "C" fn resalehub_raft_set_silent_ticks(group: *mut Guarded, ticks: u64) {
    guard(group, |inner| inner.set_silent_ticks(ticks))
}

#[unsafe(no_mangle)]
pub extern "C" fn resalehub_raft_has_ready(group: *mut Guarded) -> u8 {
    guard(group, |inner| u8::from(inner.has_ready()))
}

#[unsafe(no_mangle)]
pub unsafe extern "C" fn resalehub_raft_take_ready(
    group: *mut Guarded,
    size: *mut usize,
) -> *const u8 {
    unsafe { lend(group, size, Group::take_ready) }
}

#[unsafe(no_mangle)]
pub extern "C" fn resalehub_raft_persisted(group: *mut Guarded, number: u64) {
    guard(group, |inner| inner.persisted(number))
}

#[unsafe(no_mangle)]
pub extern "C" fn resalehub_raft_applied(group: *mut Guarded, index: u64) {
    guard(group, |inner| inner.applied(index))
}

#[unsafe(no_mangle)]
pub extern "C" fn resalehub_raft_compact(group: *mut Guarded, index: u64) -> u8 {
    guard(group, |inner| u8::from(inner.compact(index)))
}

#[unsafe(no_mangle)]
pub extern "C" fn resalehub_raft_is_leader(group: *mut Guarded) -> u8 {
    guard(group, |inner| u8::from(inner.is_leader()))
}

#[unsafe(no_mangle)]
pub extern "C" fn resalehub_raft_term(group: *mut Guarded) -> u64 {
    guard(group, |inner| inner.term())
}

#[unsafe(no_mangle)]
pub extern "C" fn resalehub_raft_term_of(group: *mut Guarded, index: u64) -> u64 {
    guard(group, |inner| inner.term_of(index))
}

#[unsafe(no_mangle)]
pub extern "C" fn resalehub_raft_log_bytes(group: *mut Guarded) -> u64 {
    guard(group, |inner| inner.log_bytes())
}

#[unsafe(no_mangle)]
pub extern "C" fn resalehub_raft_last_index(group: *mut Guarded) -> u64 {
    guard(group, |inner| inner.last_index())
}

#[unsafe(no_mangle)]
pub unsafe extern "C" fn resalehub_raft_change_members(
    group: *mut Guarded,
    bytes: *const u8,
    size: usize,
) -> u8 {
    let wanted = unsafe { borrowed(bytes, size) };
    guard(group, |inner| u8::from(inner.change_members(wanted)))
}

#[unsafe(no_mangle)]
pub extern "C" fn resalehub_raft_transfer_leadership(group: *mut Guarded, to: u64) {
    guard(group, |inner| inner.transfer_leadership(to))
}

#[unsafe(no_mangle)]
pub extern "C" fn resalehub_raft_is_transferring_leadership(group: *mut Guarded) -> u8 {
    guard(group, |inner| u8::from(inner.is_transferring_leadership()))
}

#[unsafe(no_mangle)]
pub extern "C" fn resalehub_raft_report_snapshot(group: *mut Guarded, to: u64, arrived: u8) {
    guard(group, |inner| inner.report_snapshot(to, arrived != 0))
}

#[unsafe(no_mangle)]
pub extern "C" fn resalehub_raft_report_unreachable(group: *mut Guarded, member: u64) {
    guard(group, |inner| inner.report_unreachable(member))
}

#[unsafe(no_mangle)]
pub unsafe extern "C" fn resalehub_raft_members(
    group: *mut Guarded,
    size: *mut usize,
) -> *const u8 {
    unsafe { lend(group, size, Group::members) }
}

#[unsafe(no_mangle)]
pub unsafe extern "C" fn resalehub_raft_progress(
    group: *mut Guarded,
    size: *mut usize,
) -> *const u8 {
    unsafe { lend(group, size, Group::progress) }
}

#[unsafe(no_mangle)]
pub unsafe extern "C" fn resalehub_raft_failure(
    group: *const Guarded,
    size: *mut usize,
) -> *const u8 {
    let failure = unsafe { &(*group).failure };
    unsafe { *size = failure.len() };
    failure.as_ptr()
}
