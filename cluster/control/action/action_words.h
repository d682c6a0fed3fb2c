// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The one description of each kind of action: its name in JSON, its raftariumctl command with what people read of it,
// and its fields. A visitor walks through it: printing, parsing and JSON (action_line.cpp, action_json.cpp), and the
// options of raftariumctl's commands.
//
// A visitor has these members; "json" is the field's name in JSON, "help" a phrase for --help:
//   command(kind, verb, help)                  first of all
//   keyword(word)                              a word that is always the same, after the verb
//   node(json, help, std::string&)             a word: the name of a node, or "*" where the action allows it
//   name(json, help, std::string&)             a word: the name of a new cluster, the id of a lease
//   nodeOption(json, option, help, std::string&)      --node NAME, needed
//   flag(json, option, help, bool&, bool given)       the option sets the field to `given`
//   time(json, help, std::int64_t& ms)         a word such as 200ms
//   timeOption(json, option, help, std::int64_t& ms)
//   share(json, help, double&)                 a word such as 30%, or 0.3
//   speed(json, help, double&)                 a word such as 1/10 or 2
//   groups(json, help, groups&)                words such as n1,n2 n3: all that follow
//   held(json, help, HeldName&)                a word such as n1:42, or all
//   how(json, HeldAction&)                     in JSON; in words the verb says it
//   pace(json, help, PaceSpec&)                a preset's name, or --heartbeat, --election and --link-delay
//   onOff(json, option, help, std::optional<bool>&)
//   bytes(json, help, std::string&)            a word: bytes as byteText() shows them
//   numberOption(json, option, help, std::int64_t&)   left out if 0
//   keys(json, help, std::vector<KeySet>&)     words such as app/theme app/session/*: all that follow
#pragma once

#include "cluster/common/base/text.h"
#include "cluster/control/action/action.h"

#include <utility>

namespace raftarium::control {

// The base of a visitor that needs only some of them.
struct NoFields {
    void command(const char*, const char*, const char*) {}
    void keyword(const char*) {}
    void node(const char*, const char*, std::string&) {}
    void name(const char*, const char*, std::string&) {}
    void nodeOption(const char*, const char*, const char*, std::string&) {}
    void flag(const char*, const char*, const char*, bool&, bool) {}
    void time(const char*, const char*, std::int64_t&) {}
    void timeOption(const char*, const char*, const char*, std::int64_t&) {}
    void share(const char*, const char*, double&) {}
    void speed(const char*, const char*, double&) {}
    void groups(const char*, const char*, std::vector<std::vector<std::string>>&) {}
    void held(const char*, const char*, HeldName&) {}
    void how(const char*, HeldAction&) {}
    void pace(const char*, const char*, PaceSpec&) {}
    void onOff(const char*, const char*, const char*, std::optional<bool>&) {}
    void bytes(const char*, const char*, std::string&) {}
    void numberOption(const char*, const char*, const char*, std::int64_t&) {}
    void keys(const char*, const char*, std::vector<KeySet>&) {}
};

inline constexpr const char* kNodeHelp = "Node name, such as n2";
inline constexpr const char* kFromHelp = "Sending node ('*' for all)";
inline constexpr const char* kBothWaysHelp = "Apply the fault in both directions";
inline constexpr const char* kLeaseHelp = "Lease ID in hex, as printed by 'lease list'";
inline constexpr const char* kStallHelp =
    RAFTARIUM_TEXT("Commands",
                   "Stalls a node's backend commits, watcher catch-up or compaction (example: stall backend n1)")
        .source;
inline constexpr const char* kToHelp = "Receiving node ('*' for all)";

template <typename V>
void describe(StartAll&, V& v) {
    v.command("startAll", "start", "Starts all stopped nodes");
}
template <typename V>
void describe(StopAll&, V& v) {
    v.command("stopAll", "stop", "Stops all nodes and their supervisor");
}
template <typename V>
void describe(StartNode& a, V& v) {
    v.command("startNode", "start", "Starts a node");
    v.nodeOption("node", "--node", kNodeHelp, a.node);
}
template <typename V>
void describe(StopNode& a, V& v) {
    v.command(
        "stopNode", "stop",
        RAFTARIUM_TEXT("Commands",
                       "Stops a node gracefully (SIGTERM), or stops all nodes and the supervisor if no node is named")
            .source);
    v.node("node", kNodeHelp, a.node);
}
template <typename V>
void describe(KillNode& a, V& v) {
    v.command("killNode", "kill", RAFTARIUM_TEXT("Commands", "Kills a node immediately (SIGKILL)").source);
    v.node("node", kNodeHelp, a.node);
}
template <typename V>
void describe(PowerOff&, V& v) {
    v.command("powerOff", "power-off",
              RAFTARIUM_TEXT("Commands", "Kills all nodes at once and discards the WAL data that they have not synced")
                  .source);
}
template <typename V>
void describe(PauseNode& a, V& v) {
    v.command("pauseNode", "pause", RAFTARIUM_TEXT("Commands", "Freezes a node (SIGSTOP)").source);
    v.node("node", kNodeHelp, a.node);
}
template <typename V>
void describe(ResumeNode& a, V& v) {
    v.command("resumeNode", "resume", RAFTARIUM_TEXT("Commands", "Resumes a paused node (SIGCONT)").source);
    v.node("node", kNodeHelp, a.node);
}
template <typename V>
void describe(RestartNode& a, V& v) {
    v.command("restartNode", "restart",
              RAFTARIUM_TEXT("Commands", "Stops a node if it is running, then starts it").source);
    v.node("node", kNodeHelp, a.node);
}
template <typename V>
void describe(WipeNode& a, V& v) {
    v.command("wipeNode", "wipe",
              RAFTARIUM_TEXT("Commands",
                             "Erases a node's data and adds the node back as a new member (to wipe all nodes, stop "
                             "them and specify '*')")
                  .source);
    v.node("node", "Node name, or '*' for all nodes", a.node);
}
template <typename V>
void describe(RestoreCluster& a, V& v) {
    v.command("restoreCluster", "restore",
              RAFTARIUM_TEXT("Commands", "Restores all nodes from a snapshot (stop the nodes first)").source);
    v.name("file", "File written by 'snapshot save'", a.file);
}
template <typename V>
void describe(ForceNewCluster& a, V& v) {
    v.command("forceNewCluster", "force-new",
              RAFTARIUM_TEXT(
                  "Commands",
                  "Rebuilds the cluster from the last surviving node, removing the stopped nodes from the membership")
                  .source);
    v.node("node", kNodeHelp, a.node);
}
template <typename V>
void describe(DamageStore& a, V& v) {
    v.command("damageStore", "damage",
              RAFTARIUM_TEXT("Commands", "Flips one bit of a value in a stopped node's store").source);
    v.node("node", kNodeHelp, a.node);
    v.bytes("key", "Key", a.key);
}
template <typename V>
void describe(Checkpoint& a, V& v) {
    v.command("checkpoint", "checkpoint",
              RAFTARIUM_TEXT("Commands", "Copies each node's current data into a new cluster").source);
    v.name("name", "Name of the new cluster", a.name);
}
template <typename V>
void describe(AddNode& a, V& v) {
    v.command("addNode", "add", RAFTARIUM_TEXT("Commands", "Adds an empty node and starts it").source);
    v.flag("learner", "--learner", "Add the node as a learner, which cannot vote until it is promoted", a.learner,
           true);
}
template <typename V>
void describe(PromoteNode& a, V& v) {
    v.command("promoteNode", "promote", RAFTARIUM_TEXT("Commands", "Promotes a learner to a voter").source);
    v.node("node", kNodeHelp, a.node);
}
template <typename V>
void describe(RemoveNode& a, V& v) {
    v.command("removeNode", "remove",
              RAFTARIUM_TEXT("Commands", "Removes a node from the cluster and deletes its data").source);
    v.node("node", kNodeHelp, a.node);
}
template <typename V>
void describe(UpdateNode& a, V& v) {
    v.command("updateNode", "update",
              RAFTARIUM_TEXT("Commands", "Changes a node's peer URL and restarts the node if it is running").source);
    v.node("node", kNodeHelp, a.node);
    v.numberOption("peerPort", "--peer-port", "New peer port on 127.0.0.1 (default: any free port)", a.peerPort);
}
template <typename V>
void describe(Campaign& a, V& v) {
    v.command("campaign", "campaign", RAFTARIUM_TEXT("Commands", "Makes a node start an election immediately").source);
    v.node("node", kNodeHelp, a.node);
}
template <typename V>
void describe(TimeOut& a, V& v) {
    v.command("timeOut", "timeout", RAFTARIUM_TEXT("Commands", "Makes a node's election timer expire now").source);
    v.node("node", kNodeHelp, a.node);
    v.flag("waits", "--wait", "Let time pass, even during a pause, until no node follows a lost leader", a.waits, true);
}
template <typename V>
void describe(TrimLog& a, V& v) {
    v.command(
        "trimLog", "trim-log",
        RAFTARIUM_TEXT("Commands", "Makes a node save a snapshot and drop the applied entries from its log").source);
    v.node("node", kNodeHelp, a.node);
}
template <typename V>
void describe(StopClock&, V& v) {
    v.command("stopClock", "clock", "Pauses the cluster");
    v.keyword("stop");
}
template <typename V>
void describe(RunClock&, V& v) {
    v.command("runClock", "clock", "Resumes the cluster");
    v.keyword("run");
}
template <typename V>
void describe(StepClock& a, V& v) {
    v.command("stepClock", "clock", "Pauses the cluster and advances it to the next visible event");
    v.keyword("step");
    v.flag("messages", "--messages", "Stop at the next message of any kind, including heartbeats", a.messages, true);
    v.flag("extends", "--extend", "Continue the previous step, so that Back in the app undoes both", a.extends, true);
}
template <typename V>
void describe(SetClockSpeed& a, V& v) {
    v.command("setClockSpeed", "clock", "Sets the cluster's speed");
    v.keyword("speed");
    v.speed("factor", "Speed from 1/100 to 4, such as 1/10 or 2", a.speed);
}
template <typename V>
void describe(TransferLeadership& a, V& v) {
    v.command("transferLeadership", "transfer", RAFTARIUM_TEXT("Commands", "Transfers leadership to a node").source);
    v.node("node", kNodeHelp, a.node);
}
template <typename V>
void describe(CutLink& a, V& v) {
    v.command("cutLink", "cut", RAFTARIUM_TEXT("Commands", "Cuts the link between two nodes").source);
    v.node("from", kFromHelp, a.from);
    v.node("to", kToHelp, a.to);
    v.flag("bothWays", "--one-way", "Block only the messages from the first node to the second", a.bothWays, false);
    v.flag("cut", "--off", "Reconnect the link but keep its other faults", a.cut, false);
}
template <typename V>
void describe(HealLink& a, V& v) {
    v.command("healLink", "heal",
              RAFTARIUM_TEXT("Commands",
                             "Removes all faults from a link, or all link faults and stalls if no nodes are named")
                  .source);
    v.node("from", kFromHelp, a.from);
    v.node("to", kToHelp, a.to);
    v.flag("bothWays", "--one-way", "Heal the link in one direction only, from the first node to the second",
           a.bothWays, false);
}
template <typename V>
void describe(HealAll&, V& v) {
    v.command("healAll", "heal", "Removes all link faults and ends all stalls");
}
template <typename V>
void describe(Partition& a, V& v) {
    v.command("partition", "partition",
              RAFTARIUM_TEXT("Commands", "Partitions the cluster (example: partition n1,n2 n3,n4,n5)").source);
    v.groups("groups", "Groups of nodes; any unlisted nodes form an additional group", a.groups);
}
template <typename V>
void describe(DelayLink& a, V& v) {
    v.command("delayLink", "delay",
              RAFTARIUM_TEXT("Commands", "Delays messages (example: delay n1 n2 200ms --jitter 50ms)").source);
    v.node("from", kFromHelp, a.from);
    v.node("to", kToHelp, a.to);
    v.time("delayMs", "Delay, such as 200ms", a.delayMs);
    v.timeOption("jitterMs", "--jitter", "Maximum random delay to add to each message", a.jitterMs);
    v.flag("bothWays", "--both-ways", kBothWaysHelp, a.bothWays, true);
}
template <typename V>
void describe(DropOnLink& a, V& v) {
    v.command("dropOnLink", "drop",
              RAFTARIUM_TEXT("Commands", "Drops a percentage of messages (example: drop n1 n2 30%)").source);
    v.node("from", kFromHelp, a.from);
    v.node("to", kToHelp, a.to);
    v.share("share", "Percentage, such as 30%", a.share);
    v.flag("bothWays", "--both-ways", kBothWaysHelp, a.bothWays, true);
}
template <typename V>
void describe(RepeatOnLink& a, V& v) {
    v.command("repeatOnLink", "repeat",
              RAFTARIUM_TEXT("Commands", "Duplicates a percentage of messages (example: repeat n1 n2 30%)").source);
    v.node("from", kFromHelp, a.from);
    v.node("to", kToHelp, a.to);
    v.share("share", "Percentage, such as 30%", a.share);
    v.flag("bothWays", "--both-ways", kBothWaysHelp, a.bothWays, true);
}
template <typename V>
void describe(HoldLink& a, V& v) {
    v.command("holdLink", "hold",
              RAFTARIUM_TEXT("Commands", "Holds all messages on a link until you release them").source);
    v.node("from", kFromHelp, a.from);
    v.node("to", kToHelp, a.to);
    v.flag("bothWays", "--both-ways", kBothWaysHelp, a.bothWays, true);
    v.flag("hold", "--off", "Stop holding messages and release those that are waiting", a.hold, false);
}
template <typename V>
void describe(ResolveHeld& a, V& v) {
    if (a.action == HeldAction::drop)
        v.command("resolveHeld", "discard",
                  RAFTARIUM_TEXT("Commands", "Drops a message that is held or in flight").source);
    else if (a.action == HeldAction::duplicate)
        v.command("resolveHeld", "duplicate",
                  RAFTARIUM_TEXT("Commands", "Delivers a message that is held or in flight twice").source);
    else
        v.command("resolveHeld", "deliver",
                  RAFTARIUM_TEXT("Commands", "Delivers a message that is held or in flight").source);
    v.held("message", "Message ID as listed by 'cluster held' (such as n1:42), or 'all' for all held messages",
           a.message);
    v.how("how", a.action);
}
template <typename V>
void describe(HealDisk& a, V& v) {
    v.command("healDisk", "disk", "Removes the faults from a node's disk");
    v.keyword("heal");
    v.node("node", kNodeHelp, a.node);
}
template <typename V>
void describe(FailDisk& a, V& v) {
    v.command("failDisk", "disk", "Makes a node's next WAL fsync fail");
    v.keyword("fail");
    v.node("node", kNodeHelp, a.node);
}
template <typename V>
void describe(SlowDisk& a, V& v) {
    v.command(
        "slowDisk", "disk",
        RAFTARIUM_TEXT("Commands",
                       "Injects or removes disk faults (examples: disk slow n2 200ms, disk fail n2, disk heal n2)")
            .source);
    v.keyword("slow");
    v.node("node", kNodeHelp, a.node);
    v.time("delayMs", "Delay to add to each fsync, such as 200ms", a.delayMs);
}
template <typename V>
void describe(StallBackend& a, V& v) {
    v.command("stallBackend", "stall", kStallHelp);
    v.keyword("backend");
    v.node("node", kNodeHelp, a.node);
    v.flag("stall", "--off", "End this stall", a.stall, false);
}
template <typename V>
void describe(StallCatchUp& a, V& v) {
    v.command("stallCatchUp", "stall", kStallHelp);
    v.keyword("catch-up");
    v.node("node", kNodeHelp, a.node);
    v.flag("stall", "--off", "End this stall", a.stall, false);
}
template <typename V>
void describe(StallCompaction& a, V& v) {
    v.command("stallCompaction", "stall", kStallHelp);
    v.keyword("compaction");
    v.node("node", kNodeHelp, a.node);
    v.flag("stall", "--off", "End this stall", a.stall, false);
}
template <typename V>
void describe(Unstall& a, V& v) {
    v.command("unstall", "unstall", RAFTARIUM_TEXT("Commands", "Ends all stalls on a node").source);
    v.node("node", "Node name, or '*' for all nodes", a.node);
}
template <typename V>
void describe(CatchUp& a, V& v) {
    v.command("catchUp", "catch-up",
              RAFTARIUM_TEXT("Commands", "Sends a batch of history to a node's unsynced watchers, even during a stall")
                  .source);
    v.node("node", kNodeHelp, a.node);
    v.numberOption("batches", "--batches", "Number of batches, at most 100 (default: 1)", a.batches);
}
template <typename V>
void describe(SetPace& a, V& v) {
    v.command("setPace", "pace",
              RAFTARIUM_TEXT("Commands", "Sets the cluster's pace, using a preset or custom timings").source);
    v.pace("pace", "Pace preset: classroom, paper or etcd", a.pace);
}
template <typename V>
void describe(SetProtocol& a, V& v) {
    v.command("setProtocol", "protocol",
              RAFTARIUM_TEXT("Commands", "Enables or disables PreVote and CheckQuorum on the running nodes").source);
    v.onOff("preVote", "--pre-vote", "Turn PreVote on or off", a.preVote);
    v.onOff("checkQuorum", "--check-quorum", "Turn CheckQuorum on or off", a.checkQuorum);
}
template <typename V>
void describe(SwitchRule& a, V& v) {
    v.command(
        "switchRule", "rule",
        RAFTARIUM_TEXT(
            "Commands",
            "Re-enables the Raft rule that was disabled in this cluster and deletes all data (stop the nodes first)")
            .source);
    v.flag("on", "--off", "Disable the rule again", a.on, false);
}
template <typename V>
void describe(Put& a, V& v) {
    v.command("put", "put", "Writes a key");
    v.bytes("key", "Key", a.key);
    v.bytes("value", "Value", a.value);
}
template <typename V>
void describe(DeleteKey& a, V& v) {
    v.command("deleteKey", "del", "Deletes a key");
    v.bytes("key", "Key", a.key);
    v.numberOption("modRevision", "--mod-revision", "Delete the key only if it was last modified at this revision",
                   a.modRevision);
}
template <typename V>
void describe(Compact& a, V& v) {
    v.command(
        "compact", "compact",
        RAFTARIUM_TEXT("Commands", "Discards old versions of keys, keeping only the latest version of each").source);
    v.numberOption("revision", "--revision", "Compact up to this revision (default: the current one)", a.revision);
}
template <typename V>
void describe(Defragment& a, V& v) {
    v.command("defragment", "defragment",
              RAFTARIUM_TEXT("Commands", "Reclaims unused disk space from a node's store").source);
    v.node("node", kNodeHelp, a.node);
}
template <typename V>
void describe(DisarmAlarms&, V& v) {
    v.command("disarmAlarms", "disarm",
              RAFTARIUM_TEXT("Commands", "Clears alarms so that writes are accepted again").source);
}
template <typename V>
void describe(GrantLease& a, V& v) {
    v.command("grantLease", "grant", RAFTARIUM_TEXT("Commands", "Grants a lease").source);
    v.numberOption("ttlSeconds", "--ttl", "TTL in seconds", a.ttlSeconds);
}
template <typename V>
void describe(RenewLease& a, V& v) {
    v.command("renewLease", "renew", RAFTARIUM_TEXT("Commands", "Resets a lease's TTL").source);
    v.name("lease", kLeaseHelp, a.lease);
}
template <typename V>
void describe(PutWithLease& a, V& v) {
    v.command(
        "putWithLease", "attach",
        RAFTARIUM_TEXT("Commands",
                       "Writes a key and attaches it to a lease, so that the key is deleted when the lease expires")
            .source);
    v.name("lease", kLeaseHelp, a.lease);
    v.bytes("key", "Key", a.key);
    v.bytes("value", "Value", a.value);
}
template <typename V>
void describe(EditKey& a, V& v) {
    v.command(
        "editKey", "edit",
        RAFTARIUM_TEXT("Commands", "Writes a key only if its mod revision is unchanged (compare-and-swap)").source);
    v.numberOption("modRevision", "--mod-revision", "Expected mod revision; if omitted, the key must not exist yet",
                   a.modRevision);
    v.name("lease", "ID of the lease (in hex) to attach the key to, 'none', or 'keep' for its current lease", a.lease);
    v.bytes("key", "Key", a.key);
    v.bytes("value", "Value", a.value);
}
template <typename V>
void describe(RevokeLease& a, V& v) {
    v.command("revokeLease", "revoke", "Revokes a lease and deletes its keys");
    v.name("lease", kLeaseHelp, a.lease);
}

inline constexpr const char* kKeysHelp =
    "Keys to change; 'app/*' matches the prefix app/, and '!app/theme' excludes that key";
inline constexpr const char* kUnchangedHelp = "Proceed only if none of the keys has changed since this revision";

template <typename V>
void describe(PutBackKeys& a, V& v) {
    v.command(
        "putBackKeys", "put-back",
        RAFTARIUM_TEXT("Commands", "Restores keys to an earlier revision (example: put-back --revision 33 'app/*')")
            .source);
    v.numberOption("revision", "--revision", "Revision to restore the keys to", a.revision);
    v.numberOption("unchangedSince", "--unchanged-since", kUnchangedHelp, a.unchangedSince);
    v.keys("keys", kKeysHelp, a.keys);
}
template <typename V>
void describe(DeleteKeys& a, V& v) {
    v.command(
        "deleteKeys", "delete-keys",
        RAFTARIUM_TEXT("Commands", "Deletes keys atomically (example: delete-keys 'app/session/*' app/theme)").source);
    v.numberOption("unchangedSince", "--unchanged-since", kUnchangedHelp, a.unchangedSince);
    v.keys("keys", kKeysHelp, a.keys);
}
template <typename V>
void describe(ImportKeys& a, V& v) {
    v.command("importKeys", "import-keys",
              RAFTARIUM_TEXT("Commands", "Imports keys and values from a JSON file").source);
    v.name("file",
           "JSON file: an export from the app, the output of 'etcdctl get --prefix -w json', or an object such as "
           "{\"app/theme\":\"dark\"}",
           a.file);
    v.flag("skipExisting", "--overwrite", "Replace keys that already exist (by default, they are skipped)",
           a.skipExisting, false);
}
template <typename V>
void describe(KeepVersions& a, V& v) {
    v.command("keepVersions", "keep-versions",
              RAFTARIUM_TEXT("Commands", "Limits how many versions of a key are kept").source);
    v.numberOption("versions", "--versions", "Number of versions to keep (default: all)", a.versions);
    v.bytes("key", "Key", a.key);
}

// A default-made action of each kind; ResolveHeld once for each of its verbs.
const std::vector<Action>& actionPrototypes();

// The node that the action is about; empty if it is none or several.
std::string actionNode(const Action& action);
// Whether it cannot be done without such a node.
bool needsOneNode(const Action& action);

std::string timeText(std::int64_t ms);                         // "200ms"
std::optional<std::int64_t> parseTime(std::string_view text);  // whole milliseconds, not negative
std::string shareText(double share);                           // "30%"; exactly the same number when read back
std::optional<double> parseShare(std::string_view text);       // "30%" or "0.3": 0 to 1
std::string speedText(double speed);                           // "1/10", "2"; the same number when read back
std::optional<double> parseSpeed(std::string_view text);       // also "0.1" and "2x"; nothing if out of range
std::string heldText(const HeldName& message);                 // "n1:42", "n1:42@7" with its incarnation, or "all"
std::optional<HeldName> parseHeld(std::string_view text);

}  // namespace raftarium::control
