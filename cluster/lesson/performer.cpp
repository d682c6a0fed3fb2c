// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/lesson/performer.h"

#include "cluster/base/api_error.h"
#include "cluster/base/coding.h"
#include "cluster/client/key_writer.h"
#include "cluster/control/action/timer_actions.h"
#include "cluster/lesson/user_calls.h"
#include "cluster/schedule/library.h"

#include <algorithm>
#include <atomic>
#include <chrono>
#include <fstream>
#include <random>
#include <utility>

namespace raftarium::lesson {
namespace {

using Verb = Call::Verb;

constexpr std::int64_t kAnswerWithinMs = 20'000;
constexpr std::int64_t kRefusedWithinMs = 4'000;  // who gets no answer for so long takes it for a refusal
constexpr std::int64_t kConnectWithinMs = 10'000;
constexpr std::int64_t kBackgroundWithinMs = 3'600'000;  // nobody waits for it: a class may talk meanwhile
constexpr std::int64_t kPauseMs = 200;                   // before it is tried again
constexpr int kFillers = 8;

// Several calls at a time, as several clients would: one after the other each would wait for a sync of its own. The
// revision of the last one.
base::Result<std::int64_t> fill(client::EtcdClient& client, const Call& call) {
    const std::string value(static_cast<std::size_t>(std::min<std::int64_t>(call.bytes, 1'000'000)), 'x');
    std::atomic<std::int64_t> next{0};
    std::mutex mutex;
    base::Status failed;
    std::int64_t revision = 0;
    const auto work = [&] {
        for (std::int64_t i = next++; i < call.number; i = next++) {
            const auto put = client.put(call.key + std::to_string(i), value);
            const std::lock_guard lock(mutex);
            if (put) {
                revision = std::max(revision, put->header.revision);
                continue;
            }
            if (failed) failed = put.error();
            next = call.number;
        }
    };
    std::vector<std::thread> threads;
    for (int i = 0; i < kFillers; ++i) threads.emplace_back(work);
    for (std::thread& thread : threads) thread.join();
    if (!failed) return failed.error();
    return revision;
}

base::Result<Performer::Answer> transact(const client::ClientOptions& options, const Call& call) {
    client::KeyWriter writer(options);
    base::Status done;
    for (const auto& [key, value] : call.writes) {
        client::KeyWrite write{key, value, std::nullopt, false};
        if (call.guard && call.guard->first == key) write.modRevision = call.guard->second;
        if (done) done = writer.add(std::move(write));
    }
    if (done) done = writer.finish();
    if (done) return Performer::Answer{std::int64_t{1}, writer.revision()};
    if (done.error().code == base::Errc::aborted) return Performer::Answer{std::int64_t{0}};
    return done.error();
}

base::Result<Performer::Answer> get(client::EtcdClient& client, const Call& call) {
    client::RangeOptions range;
    range.serializable = call.serializable;
    range.revision = call.revision;
    const auto found = client.range(call.key, range);
    if (!found) return found.error();
    return Performer::Answer{found->kvs.empty() ? std::string() : found->kvs.front().value, found->header.revision};
}

// Returns the key and the range end. A final '*' means a prefix.
std::pair<std::string, std::string> keyRangeOf(std::string key) {
    if (!key.ends_with('*')) return {std::move(key), std::string()};
    key.pop_back();
    return {key.empty() ? std::string(1, '\0') : key, client::prefixEnd(key)};
}

base::Result<Performer::Answer> deleteKeys(client::EtcdClient& client, const Call& call) {
    const auto [key, rangeEnd] = keyRangeOf(call.key);
    const auto deleted = client.remove(key, rangeEnd);
    if (!deleted) return deleted.error();
    return Performer::Answer{std::string(), deleted->header.revision};
}

// The client has chosen the id: so a lease that is there already, since the answer to the first call was lost, is this
// one.
base::Result<Performer::Answer> grant(client::EtcdClient& client, const Call& call) {
    const auto lease = client.leaseGrant(call.number, call.lease);
    if (!lease && !isApiError(lease.error(), base::ApiError::leaseExists)) return lease.error();
    return Performer::Answer{base::hexId(static_cast<std::uint64_t>(call.lease))};
}

// `path`: empty where nobody needs the file.
base::Result<Performer::Answer> save(client::EtcdClient& client, const std::string& path) {
    std::ofstream file(path, std::ios::binary);
    std::size_t bytes = 0;
    const auto saved = client.snapshot(
        [&](std::string_view piece, std::uint64_t) {
            bytes += piece.size();
            file << piece;
            return base::Status();
        },
        kAnswerWithinMs);
    if (!saved) return saved.error();
    if (!path.empty() && !file.flush()) return base::Error{base::Errc::ioError, "cannot write " + path};
    return Performer::Answer{static_cast<std::int64_t>(bytes)};
}

template <typename... Kinds>
bool isOneOf(const control::Action& action) {
    return (std::holds_alternative<Kinds>(action) || ...);
}

// Whether it does no harm to do it once more when nobody could be reached, or no answer came: it may have been done.
bool isRepeatable(const Doing& doing) {
    if (std::holds_alternative<Play>(doing)) return false;
    if (const auto* action = std::get_if<control::Action>(&doing))
        return !isOneOf<control::AddNode, control::WipeNode, control::RestartNode, control::Checkpoint,
                        control::Campaign, control::ResolveHeld, control::GrantLease, control::DamageStore,
                        control::CatchUp>(*action);
    const Call::Verb verb = std::get<Call>(doing).verb;
    return verb != Call::Verb::txn && verb != Call::Verb::await && verb != Call::Verb::compact;
}

// Whether it failed for now only, and can be tried once more.
bool mayPass(const Doing& doing, const base::Status& status) {
    if (status) return false;
    // Members are not changed before all were connected for some seconds: nothing was done.
    if (isApiError(status.error(), base::ApiError::unhealthy)) return true;
    return isRepeatable(doing) &&
           (status.error().code == base::Errc::unavailable || status.error().code == base::Errc::timeout);
}

// How long a call may take that must be refused. Of many writes only the server's own refusal counts: on a slow machine
// one of them could just be late.
std::int64_t refusedWithinMs(const Doing& doing) {
    const auto* const call = std::get_if<Call>(&doing);
    return call != nullptr && call->verb == Call::Verb::fill ? kAnswerWithinMs : kRefusedWithinMs;
}

std::int64_t newLeaseId() {
    std::random_device random;
    return static_cast<std::int64_t>(((std::uint64_t{random()} << 32 | random()) & INT64_MAX) | 1);
}

}  // namespace

Performer::Performer(std::shared_ptr<control::Cluster> cluster, std::int64_t triesForMs)
    : m_cluster(std::move(cluster)), m_triesForMs(triesForMs) {}

Performer::~Performer() {
    // Whoever takes the cluster over would wait for a leader in vain.
    (void)m_cluster->apply(control::holdTimers(false));
    if (m_stalled) (void)m_cluster->apply(control::Unstall{"*"});
    for (std::thread& thread : m_background) thread.join();
}

Outcome Performer::perform(const Deed& deed) {
    auto doing = parseDeed(deed.line);
    if (!doing) return {doing.error(), {}};
    const std::lock_guard lock(m_mutex);
    if (const auto* action = std::get_if<control::Action>(&*doing))
        m_stalled |= isOneOf<control::StallBackend, control::StallCatchUp, control::StallCompaction>(*action);
    auto* const asked = std::get_if<Call>(&*doing);
    if (asked != nullptr && asked->verb == Call::Verb::grant) asked->lease = newLeaseId();
    if (deed.background) {
        if (std::holds_alternative<Play>(*doing))
            return {base::Error{base::Errc::invalidArgument, "a schedule cannot be played in the background"}, {}};
        if (asked != nullptr)
            m_background.emplace_back([this, call = *asked] { (void)this->call(call, kBackgroundWithinMs); });
        else
            m_background.emplace_back(
                [this, action = std::get<control::Action>(*doing)] { (void)m_cluster->apply(action); });
        return {};
    }
    // A member that has just started, or an election, takes a moment.
    const auto until = std::chrono::steady_clock::now() + std::chrono::milliseconds(m_triesForMs);
    while (true) {
        Outcome out = performOnce(*doing, deed.refused ? refusedWithinMs(*doing) : kAnswerWithinMs);
        if (deed.refused || !mayPass(*doing, out.status) || std::chrono::steady_clock::now() > until) return out;
        std::this_thread::sleep_for(std::chrono::milliseconds(kPauseMs));
    }
}

// A schedule goes on from where it stands; from its beginning, if it is another one, or has gone too far.
base::Status Performer::play(const Play& play) {
    const bool goesOn = m_player && m_player->schedule().name == play.schedule && m_playsWithRule == play.withRule &&
                        m_player->reports().size() <= play.steps;
    if (!goesOn) {
        const control::ClusterStatus status = m_cluster->status();
        laboratory::PlayOptions options;
        options.withRule = play.withRule;
        options.messageMs = status.spec.timing.linkDelayMs == 0 ? 0 : laboratory::kWatchedMessageMs;
        auto player = laboratory::Player::create(status.spec.name, *schedule::builtInSchedule(play.schedule), options);
        if (!player) return player.error();
        // The members begin anew, which ends the calls of the play before.
        if (auto begun = (*player)->begin(); !begun) return begun;
        m_player = std::move(*player);
        m_playsWithRule = play.withRule;
    }
    while (m_player->reports().size() < play.steps)
        if (const auto step = m_player->next(); !step) return step.error();
    return {};
}

Outcome Performer::performOnce(const Doing& doing, std::int64_t withinMs) {
    if (const auto* const played = std::get_if<Play>(&doing)) {
        Outcome out{play(*played), {}};
        if (!out.status || played->as.empty()) return out;
        const auto broken = m_player->reports().empty() ? std::nullopt : m_player->reports().back().broken;
        out.named[played->as] = broken ? schedule::propertyName(broken->property) : "";
        return out;
    }
    const auto* const asked = std::get_if<Call>(&doing);
    if (asked == nullptr) {
        const auto applied = m_cluster->apply(std::get<control::Action>(doing));
        if (!applied) return {applied.error(), {}};
        return {{}, {}, applied->revision};
    }
    const Found found = call(*asked, withinMs);
    if (!found) return {found.error(), {}};
    Outcome out;
    if (!asked->as.empty()) out.named[asked->as] = found->value;
    out.revision = found->revision;
    return out;
}

base::Result<client::ClientOptions> Performer::optionsOf(const std::string& node, std::int64_t withinMs) {
    const control::ClusterStatus status = m_cluster->status();
    for (const control::NodeStatus& one : status.nodes) {
        if (one.spec.name != node) continue;
        client::ClientOptions options;
        options.endpoints = {one.spec.clientUrl()};
        options.credentials = status.spec.credentials();
        options.requestTimeoutMs = withinMs;
        options.dialTimeoutMs = std::min(withinMs, kConnectWithinMs);
        return options;
    }
    return base::Error{base::Errc::notFound, "cannot send a request to \"" + node + "\": no such member"};
}

Performer::Found Performer::call(const Call& call, std::int64_t withinMs) {
    if (call.verb == Verb::hold || call.verb == Verb::read || call.verb == Verb::await || call.verb == Verb::cancel)
        return onWatch(call, withinMs);
    auto options = optionsOf(call.node, withinMs);
    if (!options) return options.error();
    if (call.noCertificate) options->credentials.certFile = options->credentials.keyFile = std::string();
    options->credentials.user = call.asUser;
    options->credentials.password = call.password;
    if (call.verb == Verb::txn) return transact(*options, call);
    if (call.verb == Verb::watch) return watch(call, *options);
    if (call.verb == Verb::role || call.verb == Verb::user || call.verb == Verb::auth) {
        const base::Status changed = changeUsers(*options, call);
        if (!changed) return changed.error();
        return Answer{};
    }
    const auto client = client::EtcdClient::create(*options);
    if (call.verb == Verb::get) return get(*client, call);
    if (call.verb == Verb::save)
        return save(*client, call.key.empty() ? "" : m_cluster->status().spec.directory + "/" + call.key);
    if (call.verb == Verb::grant) return grant(*client, call);
    if (call.verb == Verb::del) return deleteKeys(*client, call);
    if (call.verb == Verb::compact) {
        const auto compacted = client->compact(call.revision, false);
        return compacted ? Found(Answer{}) : Found(compacted.error());
    }
    if (call.verb == Verb::fill) {
        const auto revision = fill(*client, call);
        if (!revision) return revision.error();
        return Answer{std::string(), *revision};
    }
    if (call.verb == Verb::put) {
        const auto put = client->put(call.key, call.value);
        if (!put) return put.error();
        return Answer{std::string(), put->header.revision};
    }
    const auto status = client->status();
    if (!status) return status.error();
    return Answer{call.verb == Verb::size ? status->dbSize : status->dbSizeInUse};
}

Performer::Found Performer::watch(const Call& call, const client::ClientOptions& options) {
    auto watch = std::make_unique<Watch>();
    // With a ping gRPC grants more room, and a watcher that is held would catch up while people talk about it.
    client::ClientOptions silent = options;
    silent.pings = false;
    watch->client = client::EtcdClient::create(silent);
    client::WatchOptions range;
    range.startRevision = call.revision;
    const auto [key, rangeEnd] = keyRangeOf(call.key);
    range.rangeEnd = rangeEnd;
    watch->handle = watch->client->watch(
        key, range,
        [one = watch.get()](const client::WatchUpdate& update) {
            {
                const std::lock_guard lock(one->mutex);
                one->events += static_cast<std::int64_t>(update.events.size());
            }
            one->changed.notify_all();
        },
        [](const base::Error&) {});
    m_watches[call.as] = std::move(watch);
    return Answer{call.as};
}

Performer::Found Performer::onWatch(const Call& call, std::int64_t withinMs) {
    const auto it = m_watches.find(call.key);
    if (it == m_watches.end()) return base::Error{base::Errc::notFound, "there is no watch named \"" + call.key + "\""};
    if (call.verb == Call::Verb::cancel) {
        m_watches.erase(it);
        return Answer{};
    }
    Watch& watch = *it->second;
    if (call.verb == Call::Verb::await) {
        std::unique_lock lock(watch.mutex);
        const bool came = watch.changed.wait_for(lock, std::chrono::milliseconds(withinMs),
                                                 [&] { return watch.events >= call.number; });
        if (came) return Answer{watch.events};
        return base::Error{base::Errc::timeout, "the watch \"" + call.key + "\" received " +
                                                    std::to_string(watch.events) + " events instead of " +
                                                    std::to_string(call.number)};
    }
    watch.handle->setPaused(call.verb == Call::Verb::hold);
    return Answer{};
}

}  // namespace raftarium::lesson
