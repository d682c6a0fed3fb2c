// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What can be done to a cluster, as values: printed and parsed as a command line, kept as JSON, applied by
// Cluster::apply(). Menus, the command palette, lessons, recordings and raftariumctl all use these.
//
// Each kind is described once, in action_words.h; printing, parsing, JSON and raftariumctl's own commands are made from
// that. A new kind: a struct here, its entry in the variant, its description there, and its needs in
// action_needs.cpp; the compiler and tests/control/test_control_actions ask for the rest.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/control/action/command_text.h"
#include "cluster/control/action/key_set.h"
#include "cluster/control/client/admin_client.h"
#include "cluster/control/spec/pace.h"

#include <nlohmann/json_fwd.hpp>

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <type_traits>
#include <variant>
#include <vector>

namespace raftarium::control {

// --- processes ---
struct StartAll {  // the nodes that do not run
    friend bool operator==(const StartAll&, const StartAll&) = default;
};
struct StopAll {  // and the supervisor ends; starting a node begins a new supervisor
    friend bool operator==(const StopAll&, const StopAll&) = default;
};
struct StartNode {
    std::string node;
    friend bool operator==(const StartNode&, const StartNode&) = default;
};
struct StopNode {  // SIGTERM (after SIGCONT when paused), SIGKILL after 5 s
    std::string node;
    friend bool operator==(const StopNode&, const StopNode&) = default;
};
struct KillNode {  // SIGKILL
    std::string node;
    friend bool operator==(const KillNode&, const KillNode&) = default;
};
// Kills all nodes at one instant. On a cluster with a clock, each WAL also loses what it has not synced.
struct PowerOff {
    friend bool operator==(const PowerOff&, const PowerOff&) = default;
};
struct PauseNode {  // SIGSTOP
    std::string node;
    friend bool operator==(const PauseNode&, const PauseNode&) = default;
};
struct ResumeNode {  // SIGCONT
    std::string node;
    friend bool operator==(const ResumeNode&, const ResumeNode&) = default;
};
struct RestartNode {  // stops it if it runs, then starts it
    std::string node;
    friend bool operator==(const RestartNode&, const RestartNode&) = default;
};
// Deletes a node's data. A member that forgot its vote and its log could vote twice in a term and lose what it
// acknowledged; so one member of several is removed from the cluster, and comes back empty as a new member with a
// new id (NodeSpec::id changes): the others must run, with a majority. Where no other member has data (a cluster of
// one, for instance) the data is just deleted. "*" deletes the data of all nodes, which must be stopped: the
// cluster begins anew.
struct WipeNode {
    std::string node;
    friend bool operator==(const WipeNode&, const WipeNode&) = default;
};

// Copies the data of all nodes, while all stand still, into a new cluster called `name`: it begins where this one is
// now, and both are kept (spec/copy_cluster.h). Nodes that run are paused for that, a fraction of a second as a rule.
struct Checkpoint {
    std::string name;
    friend bool operator==(const Checkpoint&, const Checkpoint&) = default;
};

// --- disasters ---
// A new cluster of the same nodes, which must be stopped, with the store of a snapshot (snapshot restore for each). A
// relative path begins in the cluster's directory. The data that they had is kept there, in "n1.before-restore".
struct RestoreCluster {
    std::string file;
    friend bool operator==(const RestoreCluster&, const RestoreCluster&) = default;
};
// The node starts again as the only member (--force-new-cluster). All others must be stopped; status() does not list
// them any more, and their data stays on the disk.
struct ForceNewCluster {
    std::string node;
    friend bool operator==(const ForceNewCluster&, const ForceNewCluster&) = default;
};
struct DamageStore {  // one bit of the key's value, in the store of a node that is stopped
    std::string node, key;
    friend bool operator==(const DamageStore&, const DamageStore&) = default;
};

// --- members ---
// A new member (member add), started empty; as a learner it gets the log but does not count until it is promoted.
// ActionOutcome::node is its name, n6 in a cluster of five. It gets the pace in force; no faults are set on its links.
// All voters must run and have been connected for five seconds, which is awaited. At most nine nodes.
// Others learn of it from its process changes (a name status() did not list before).
struct AddNode {
    bool learner = false;
    friend bool operator==(const AddNode&, const AddNode&) = default;
};
// A learner becomes a voter; refused (Errc::invalidArgument or unavailable, etcd's text) until it has the log.
struct PromoteNode {
    std::string node;
    friend bool operator==(const PromoteNode&, const PromoteNode&) = default;
};
// Out of the cluster (member remove), its process ended, its data deleted: it cannot come back. Refused where the
// rest would be without a majority. status() does not list it any more; its last process change says "removed".
struct RemoveNode {
    std::string node;
    friend bool operator==(const RemoveNode&, const RemoveNode&) = default;
};
// Another port for what the members tell each other: the member's URL changes in the cluster (member update), then its
// process starts again, if it runs, and listens there. 0: a port that is free.
struct UpdateNode {
    std::string node;
    std::int64_t peerPort = 0;
    friend bool operator==(const UpdateNode&, const UpdateNode&) = default;
};
struct Campaign {  // the node starts an election now
    std::string node;
    friend bool operator==(const Campaign&, const Campaign&) = default;
};
// The node's election timer expires now. Followers ignore candidates for an election timeout after hearing from their
// leader. If that leader is down or cut off, a running clock first advances past this period, with all timers held.
// During a pause, no time passes, and those followers forget their leader instead.
struct TimeOut {
    std::string node;
    bool waits = false;  // the clock advances during a pause too
    friend bool operator==(const TimeOut&, const TimeOut&) = default;
};
// The node saves a snapshot, and drops all applied entries from its log. A follower that lacks them needs a snapshot.
struct TrimLog {
    std::string node;
    friend bool operator==(const TrimLog&, const TrimLog&) = default;
};
struct TransferLeadership {  // from whoever leads to this node
    std::string node;
    friend bool operator==(const TransferLeadership&, const TransferLeadership&) = default;
};

// --- the cluster clock (cluster/common/clock/README.md) ---
struct StopClock {
    friend bool operator==(const StopClock&, const StopClock&) = default;
};
struct RunClock {
    friend bool operator==(const RunClock&, const RunClock&) = default;
};
struct StepClock {          // stops the clock, and advances it to the next visible event
    bool messages = false;  // a heartbeat counts too
    bool extends = false;   // this is a part of the previous step, so Back undoes both
    friend bool operator==(const StepClock&, const StepClock&) = default;
};
struct SetClockSpeed {  // a stopped clock stays stopped
    double speed = 1;
    friend bool operator==(const SetClockSpeed&, const SetClockSpeed&) = default;
};

// --- disks: what is done to the disk under a node's log ---
struct SlowDisk {  // each sync takes `delayMs` (0 to 60 s) longer; a node that restarts gets it again
    std::string node;
    std::int64_t delayMs = 0;
    friend bool operator==(const SlowDisk&, const SlowDisk&) = default;
};
struct FailDisk {  // the next sync fails, and the node ends with the reason; its next start finds a healthy disk
    std::string node;
    friend bool operator==(const FailDisk&, const FailDisk&) = default;
};
struct HealDisk {
    std::string node;
    friend bool operator==(const HealDisk&, const HealDisk&) = default;
};

// --- Stalls pause background work on a running node. They end with Unstall, HealAll or a restart of the node. ---
struct StallCompaction {  // the rows of a scheduled compaction stay
    std::string node;
    bool stall = true;
    friend bool operator==(const StallCompaction&, const StallCompaction&) = default;
};
struct StallCatchUp {  // unsynced watchers stay unsynced
    std::string node;
    bool stall = true;
    friend bool operator==(const StallCatchUp&, const StallCatchUp&) = default;
};
struct StallBackend {  // the consistent index on disk stays behind
    std::string node;
    bool stall = true;
    friend bool operator==(const StallBackend&, const StallBackend&) = default;
};
struct Unstall {  // "*" means all nodes
    std::string node;
    friend bool operator==(const Unstall&, const Unstall&) = default;
};
struct CatchUp {  // sends unsynced watchers batches of history, even during a stall
    std::string node;
    std::int64_t batches = 0;  // 0 means one
    friend bool operator==(const CatchUp&, const CatchUp&) = default;
};

// --- links: faults stay with a link until it is healed; a node that restarts or resumes gets them again. "*" as from
// or to stands for all nodes. FaultTable::forNode() says which end applies each. ---
struct CutLink {
    std::string from, to;
    bool bothWays = true;
    bool cut = true;  // false: joins the link again, and leaves its other faults
    friend bool operator==(const CutLink&, const CutLink&) = default;
};
struct HealLink {  // removes all faults of the link
    std::string from, to;
    bool bothWays = true;
    friend bool operator==(const HealLink&, const HealLink&) = default;
};
struct HealAll {
    friend bool operator==(const HealAll&, const HealAll&) = default;
};
struct Partition {  // nodes that are not named form a group of their own
    std::vector<std::vector<std::string>> groups;
    friend bool operator==(const Partition&, const Partition&) = default;
};
struct DelayLink {  // 0 to 60 s, and up to `jitterMs` more, drawn for each message
    std::string from, to;
    std::int64_t delayMs = 0, jitterMs = 0;
    bool bothWays = false;
    friend bool operator==(const DelayLink&, const DelayLink&) = default;
};
struct DropOnLink {  // loses this share of the messages, 0 to 1
    std::string from, to;
    double share = 0;
    bool bothWays = false;
    friend bool operator==(const DropOnLink&, const DropOnLink&) = default;
};
struct RepeatOnLink {  // sends this share of the messages twice, 0 to 1
    std::string from, to;
    double share = 0;
    bool bothWays = false;
    friend bool operator==(const RepeatOnLink&, const RepeatOnLink&) = default;
};
struct HoldLink {  // each message of the link waits at its sender until it is let go by hand, or the link is healed
    std::string from, to;
    bool bothWays = false;
    bool hold = true;  // false: holds no more, and lets go what waits
    friend bool operator==(const HoldLink&, const HoldLink&) = default;
};
using HeldAction = observe::HeldAction;
// A held message as people name it, "n1:42": its sender and the sender's count of messages.
struct HeldName {
    std::string node;  // empty: all held messages
    std::uint64_t counter = 0;
    std::uint64_t incarnation = 0;  // of the sender's process; 0: the one that runs
    friend bool operator==(const HeldName&, const HeldName&) = default;
};
struct ResolveHeld {  // also of one named message in flight; Errc::notFound if there is no such message
    HeldName message;
    HeldAction action = HeldAction::deliver;
    friend bool operator==(const ResolveHeld&, const ResolveHeld&) = default;
};

// --- settings ---
struct SetPace {
    PaceSpec pace;
    friend bool operator==(const SetPace&, const SetPace&) = default;
};
struct SetProtocol {  // nullopt: stays as it is
    std::optional<bool> preVote, checkQuorum;
    friend bool operator==(const SetProtocol&, const SetProtocol&) = default;
};

// Gives the members the rule of Raft that they lack (ClusterSpec::missingRule), or takes it away again. What they wrote
// before is deleted, since other members must not go on with it: all have to be stopped.
struct SwitchRule {
    bool on = true;
    friend bool operator==(const SwitchRule&, const SwitchRule&) = default;
};

// --- keys, through etcd's API: keys and values are bytes ---
struct Put {
    std::string key, value;
    friend bool operator==(const Put&, const Put&) = default;
};
struct DeleteKey {
    std::string key;
    std::int64_t modRevision = 0;  // only if the key was last changed at this revision; 0: whenever that was
    friend bool operator==(const DeleteKey&, const DeleteKey&) = default;
};

// --- many keys, through etcd's API. `unchangedSince`: only if none of the keys has changed after this revision; 0:
// whenever they changed. Many keys take several transactions: the error says how many keys were written before it. ---
// Puts keys back as they were at `revision`: with their value of then, also if they were deleted since; keys that were
// not there then are deleted. What has not changed is not written. A key's lease stays as it is now.
struct PutBackKeys {
    std::vector<KeySet> keys;
    std::int64_t revision = 0, unchangedSince = 0;
    friend bool operator==(const PutBackKeys&, const PutBackKeys&) = default;
};
struct DeleteKeys {  // up to 100 sets in one transaction
    std::vector<KeySet> keys;
    std::int64_t unchangedSince = 0;
    friend bool operator==(const DeleteKeys&, const DeleteKeys&) = default;
};
// Writes what a file holds (key_file.h); nothing if a part of it cannot be read. The program that calls apply() reads
// it.
struct ImportKeys {
    std::string file;
    bool skipExisting = true;  // if false, existing keys are overwritten and detached from their leases
    friend bool operator==(const ImportKeys&, const ImportKeys&) = default;
};
struct KeepVersions {  // bounds how many versions of a key are kept (0: all), by a put of the value that it has
    std::string key;
    std::int64_t versions = 0;
    friend bool operator==(const KeepVersions&, const KeepVersions&) = default;
};

// --- the store, through etcd's API ---
struct Compact {  // removes old versions up to `revision`, also from the backend; 0: up to the present one
    std::int64_t revision = 0;
    friend bool operator==(const Compact&, const Compact&) = default;
};
struct Defragment {  // gives the backend's free pages back to the disk; the member answers nobody meanwhile
    std::string node;
    friend bool operator==(const Defragment&, const Defragment&) = default;
};
struct DisarmAlarms {  // all of them; a member whose store is still full raises its own again
    friend bool operator==(const DisarmAlarms&, const DisarmAlarms&) = default;
};
struct GrantLease {  // below the cluster's shortest time it gets that
    std::int64_t ttlSeconds = 0;
    friend bool operator==(const GrantLease&, const GrantLease&) = default;
};
struct RenewLease {
    std::string lease;  // its id in hex, as etcdctl writes it
    friend bool operator==(const RenewLease&, const RenewLease&) = default;
};
struct PutWithLease {  // the key ends with the lease
    std::string lease, key, value;
    friend bool operator==(const PutWithLease&, const PutWithLease&) = default;
};
// Writes a key that somebody has looked at: only if it was last changed at `modRevision`, 0: if there is none.
// Errc::aborted if that is not so.
struct EditKey {
    std::string lease;  // that it has afterwards: an id in hex, "none", or "keep" for its current lease
    std::string key, value;
    std::int64_t modRevision = 0;
    friend bool operator==(const EditKey&, const EditKey&) = default;
};
struct RevokeLease {  // and deletes its keys
    std::string lease;
    friend bool operator==(const RevokeLease&, const RevokeLease&) = default;
};

// Of two kinds with the same verb the one with more words stands later: its error is the one that is shown.
using ActionVariant =
    std::variant<StartAll, StopAll, StartNode, StopNode, KillNode, PauseNode, ResumeNode, RestartNode, WipeNode,
                 Checkpoint, AddNode, PromoteNode, RemoveNode, UpdateNode, Campaign, TransferLeadership, CutLink,
                 HealAll, HealLink, Partition, DelayLink, DropOnLink, RepeatOnLink, HoldLink, ResolveHeld, HealDisk,
                 FailDisk, SlowDisk, SetPace, SetProtocol, SwitchRule, Put, DeleteKey, PutBackKeys, DeleteKeys,
                 ImportKeys, KeepVersions, Compact, Defragment, DisarmAlarms, GrantLease, RenewLease, PutWithLease,
                 EditKey, RevokeLease, RestoreCluster, ForceNewCluster, DamageStore, StallBackend, StallCatchUp,
                 StallCompaction, Unstall, CatchUp, TimeOut, StopClock, RunClock, StepClock, SetClockSpeed, PowerOff,
                 TrimLog>;

// Returns the index of Kind in the variant, or the number of alternatives if Kind is not one of them.
template <typename Kind, typename... Kinds>
consteval std::size_t indexOfKind(const std::variant<Kinds...>* /*variant*/) {
    std::size_t index = 0;
    static_cast<void>(((std::is_same_v<Kind, Kinds> || (++index, false)) || ...));
    return index;
}
template <typename Kind>
inline constexpr std::size_t kActionIndex = indexOfKind<Kind>(static_cast<const ActionVariant*>(nullptr));

// Created, copied and compared in one place: what the compiler makes of so many alternatives would cost most in every
// source that passes actions on.
class Action : public ActionVariant {
public:
    Action();
    template <typename Kind>
        requires(kActionIndex<Kind> < std::variant_size_v<ActionVariant>)
    Action(Kind kind) : Action(kActionIndex<Kind>, &kind) {}
    Action(const Action& other);
    Action(Action&& other) noexcept;
    ~Action();
    Action& operator=(const Action& other);
    Action& operator=(Action&& other) noexcept;
    friend bool operator==(const Action& a, const Action& b);
    friend bool operator<(const Action& a, const Action& b) = delete;  // or Qt tries that of the variant

private:
    Action(std::size_t index, void* kind);  // moves from the alternative at that index
};

struct ActionOutcome {
    std::string node;             // AddNode: the new node's name
    std::int64_t revision = 0;    // of the store after its keys were changed
    bool keyDeleted = false;      // DeleteKey: false if the key was not there, or had changed
    std::int64_t keys = 0;        // PutBackKeys, DeleteKeys, ImportKeys: so many were written or deleted
    // ResolveHeld, to duplicate: so many messages went once, because they carry clients' writes. A second copy would
    // write them again.
    std::int64_t sentOnce = 0;
    std::int64_t keysSkipped = 0;         // ImportKeys: the number of keys that already existed and were not written
    bool noEvent = false;                 // StepClock: the step reached its limit before anything visible happened
    std::vector<base::Text> fileNotes{};  // ImportKeys and PutBackKeys: what was left out, and why
    friend bool operator==(const ActionOutcome&, const ActionOutcome&) = default;
};

// "killNode": the name of the kind in JSON and in recordings.
const char* actionName(const Action& action);

// Where a line is to run: raftariumctl takes the cluster's name, etcdctl (Put and DeleteKey) the endpoints as
// etcdctlEndpoint() makes them, and the files of the credentials.
struct ActionTarget {
    std::string cluster;
    client::Servers servers;
    friend bool operator==(const ActionTarget&, const ActionTarget&) = default;
};

// The shell line that does the action: "raftariumctl cluster kill n2 --cluster demo". It can be pasted as it stands.
std::string printAction(const Action& action, const ActionTarget& target);
// Without the program and the cluster, for lessons and the palette: {"kill", "n2"}. Put and DeleteKey: {"put", "key",
// "value"} with keys and values as byteText() shows them.
std::vector<std::string> actionWords(const Action& action);

struct ActionLine {
    Action action;
    ActionTarget target;
    friend bool operator==(const ActionLine&, const ActionLine&) = default;
};
// Reads every line that printAction() writes, and what people write by the same rules. Errors say which word is wrong
// and how the action is written.
base::Result<ActionLine> parseAction(std::string_view line);
base::Result<Action> actionOfWords(std::vector<std::string> words);

// {"action":"killNode","node":"n2"}. Keys and values are texts as byteText() writes them.
nlohmann::json actionToJson(const Action& action);
base::Result<Action> actionFromJson(const nlohmann::json& object);

}  // namespace raftarium::control
