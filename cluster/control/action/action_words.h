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
//   groups(json, help, groups&)                words such as n1,n2 n3: all that follow
//   held(json, help, HeldName&)                a word such as n1:42, or all
//   how(json, HeldAction&)                     in JSON; in words the verb says it
//   pace(json, help, PaceSpec&)                a preset's name, or --heartbeat, --election and --link-delay
//   onOff(json, option, help, std::optional<bool>&)
//   bytes(json, help, std::string&)            a word: bytes as byteText() shows them
//   numberOption(json, option, help, std::int64_t&)   left out if 0
//   keys(json, help, std::vector<KeySet>&)     words such as app/theme app/session/*: all that follow
#pragma once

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
    void groups(const char*, const char*, std::vector<std::vector<std::string>>&) {}
    void held(const char*, const char*, HeldName&) {}
    void how(const char*, HeldAction&) {}
    void pace(const char*, const char*, PaceSpec&) {}
    void onOff(const char*, const char*, const char*, std::optional<bool>&) {}
    void bytes(const char*, const char*, std::string&) {}
    void numberOption(const char*, const char*, const char*, std::int64_t&) {}
    void keys(const char*, const char*, std::vector<KeySet>&) {}
};

inline constexpr const char* kNodeHelp = "Name of the node, such as n2";
inline constexpr const char* kFromHelp = "Node where the link begins ('*': all)";
inline constexpr const char* kBothWaysHelp = "Also the messages from the second to the first";
inline constexpr const char* kLeaseHelp = "Id of the lease in hex, as 'lease list' writes it";
inline constexpr const char* kToHelp = "Node where it ends ('*': all)";

template <typename V>
void describe(StartAll&, V& v) {
    v.command("startAll", "start", "Starts all nodes that do not run");
}
template <typename V>
void describe(StopAll&, V& v) {
    v.command("stopAll", "stop", "Stops all nodes, and their supervisor");
}
template <typename V>
void describe(StartNode& a, V& v) {
    v.command("startNode", "start", "Starts a node");
    v.nodeOption("node", "--node", kNodeHelp, a.node);
}
template <typename V>
void describe(StopNode& a, V& v) {
    v.command("stopNode", "stop", "Stops a node in good order (SIGTERM); without a name all nodes, and the supervisor");
    v.node("node", kNodeHelp, a.node);
}
template <typename V>
void describe(KillNode& a, V& v) {
    v.command("killNode", "kill", "Kills a node at once (SIGKILL)");
    v.node("node", kNodeHelp, a.node);
}
template <typename V>
void describe(PauseNode& a, V& v) {
    v.command("pauseNode", "pause", "Freezes a node (SIGSTOP)");
    v.node("node", kNodeHelp, a.node);
}
template <typename V>
void describe(ResumeNode& a, V& v) {
    v.command("resumeNode", "resume", "Lets a paused node go on (SIGCONT)");
    v.node("node", kNodeHelp, a.node);
}
template <typename V>
void describe(RestartNode& a, V& v) {
    v.command("restartNode", "restart", "Stops a node if it runs, and starts it");
    v.node("node", kNodeHelp, a.node);
}
template <typename V>
void describe(WipeNode& a, V& v) {
    v.command("wipeNode", "wipe", "Deletes a node's data; it comes back as a new member ('*': of all, stopped)");
    v.node("node", "Name of the node, or '*'", a.node);
}
template <typename V>
void describe(RestoreCluster& a, V& v) {
    v.command("restoreCluster", "restore", "Gives all nodes, stopped, the store of a snapshot");
    v.name("file", "What 'snapshot save' wrote", a.file);
}
template <typename V>
void describe(ForceNewCluster& a, V& v) {
    v.command("forceNewCluster", "force-new", "Lets the last survivor go on alone; the others, stopped, are removed");
    v.node("node", kNodeHelp, a.node);
}
template <typename V>
void describe(DamageStore& a, V& v) {
    v.command("damageStore", "damage", "Changes one bit of a value in the store of a stopped node");
    v.node("node", kNodeHelp, a.node);
    v.bytes("key", "Key", a.key);
}
template <typename V>
void describe(Checkpoint& a, V& v) {
    v.command("checkpoint", "checkpoint", "Copies all nodes' data, at one moment, into a new cluster");
    v.name("name", "Name of the new cluster", a.name);
}
template <typename V>
void describe(AddNode& a, V& v) {
    v.command("addNode", "add", "Adds a node, empty, and starts it");
    v.flag("learner", "--learner", "It gets the log but has no vote until it is promoted", a.learner, true);
}
template <typename V>
void describe(PromoteNode& a, V& v) {
    v.command("promoteNode", "promote", "Makes a learner a voter");
    v.node("node", kNodeHelp, a.node);
}
template <typename V>
void describe(RemoveNode& a, V& v) {
    v.command("removeNode", "remove", "Takes a node out of the cluster, with its data");
    v.node("node", kNodeHelp, a.node);
}
template <typename V>
void describe(UpdateNode& a, V& v) {
    v.command("updateNode", "update", "Gives a node another peer URL, and starts it again if it runs");
    v.node("node", kNodeHelp, a.node);
    v.numberOption("peerPort", "--peer-port", "Its port on 127.0.0.1; left out: one that is free", a.peerPort);
}
template <typename V>
void describe(Campaign& a, V& v) {
    v.command("campaign", "campaign", "Makes a node start an election now");
    v.node("node", kNodeHelp, a.node);
}
template <typename V>
void describe(TransferLeadership& a, V& v) {
    v.command("transferLeadership", "transfer", "Hands leadership to a node");
    v.node("node", kNodeHelp, a.node);
}
template <typename V>
void describe(CutLink& a, V& v) {
    v.command("cutLink", "cut", "Cuts the link between two nodes");
    v.node("from", kFromHelp, a.from);
    v.node("to", kToHelp, a.to);
    v.flag("bothWays", "--one-way", "Only messages from the first to the second", a.bothWays, false);
    v.flag("cut", "--off", "Joins the link again, and leaves its other faults", a.cut, false);
}
template <typename V>
void describe(HealLink& a, V& v) {
    v.command("healLink", "heal", "Removes all faults of a link; without names those of all links");
    v.node("from", kFromHelp, a.from);
    v.node("to", kToHelp, a.to);
    v.flag("bothWays", "--one-way", "Only those from the first to the second", a.bothWays, false);
}
template <typename V>
void describe(HealAll&, V& v) {
    v.command("healAll", "heal", "Removes the faults of all links");
}
template <typename V>
void describe(Partition& a, V& v) {
    v.command("partition", "partition", "Splits the cluster: partition n1,n2 n3,n4,n5");
    v.groups("groups", "Groups of nodes; those not named form a group of their own", a.groups);
}
template <typename V>
void describe(DelayLink& a, V& v) {
    v.command("delayLink", "delay", "Delays messages: delay n1 n2 200ms --jitter 50ms");
    v.node("from", kFromHelp, a.from);
    v.node("to", kToHelp, a.to);
    v.time("delayMs", "Delay, such as 200ms", a.delayMs);
    v.timeOption("jitterMs", "--jitter", "Up to so much more, drawn for each message", a.jitterMs);
    v.flag("bothWays", "--both-ways", kBothWaysHelp, a.bothWays, true);
}
template <typename V>
void describe(DropOnLink& a, V& v) {
    v.command("dropOnLink", "drop", "Loses a share of the messages: drop n1 n2 30%");
    v.node("from", kFromHelp, a.from);
    v.node("to", kToHelp, a.to);
    v.share("share", "Share, such as 30%", a.share);
    v.flag("bothWays", "--both-ways", kBothWaysHelp, a.bothWays, true);
}
template <typename V>
void describe(RepeatOnLink& a, V& v) {
    v.command("repeatOnLink", "repeat", "Sends a share of the messages twice: repeat n1 n2 30%");
    v.node("from", kFromHelp, a.from);
    v.node("to", kToHelp, a.to);
    v.share("share", "Share, such as 30%", a.share);
    v.flag("bothWays", "--both-ways", kBothWaysHelp, a.bothWays, true);
}
template <typename V>
void describe(HoldLink& a, V& v) {
    v.command("holdLink", "hold", "Holds each message of a link until it is let go by hand");
    v.node("from", kFromHelp, a.from);
    v.node("to", kToHelp, a.to);
    v.flag("bothWays", "--both-ways", kBothWaysHelp, a.bothWays, true);
    v.flag("hold", "--off", "Holds no more, and lets go what waits", a.hold, false);
}
template <typename V>
void describe(ResolveHeld& a, V& v) {
    if (a.action == HeldAction::drop)
        v.command("resolveHeld", "discard", "Drops a held message");
    else if (a.action == HeldAction::duplicate)
        v.command("resolveHeld", "duplicate", "Lets a held message go, twice");
    else
        v.command("resolveHeld", "deliver", "Lets a held message go on its way");
    v.held("message", "As 'held' lists it, such as n1:42, or all", a.message);
    v.how("how", a.action);
}
template <typename V>
void describe(HealDisk& a, V& v) {
    v.command("healDisk", "disk", "Lets a node's disk work as it should");
    v.keyword("heal");
    v.node("node", kNodeHelp, a.node);
}
template <typename V>
void describe(FailDisk& a, V& v) {
    v.command("failDisk", "disk", "Lets the next sync of a node's log fail");
    v.keyword("fail");
    v.node("node", kNodeHelp, a.node);
}
template <typename V>
void describe(SlowDisk& a, V& v) {
    v.command("slowDisk", "disk", "The disk under a node's log: disk slow n2 200ms, disk fail n2, disk heal n2");
    v.keyword("slow");
    v.node("node", kNodeHelp, a.node);
    v.time("delayMs", "How much longer each sync takes, such as 200ms", a.delayMs);
}
template <typename V>
void describe(SetPace& a, V& v) {
    v.command("setPace", "pace", "Sets how fast the cluster runs: a preset, or times of your own");
    v.pace("pace", "classroom, paper or etcd", a.pace);
}
template <typename V>
void describe(SetProtocol& a, V& v) {
    v.command("setProtocol", "protocol", "Switches PreVote and CheckQuorum of the running nodes");
    v.onOff("preVote", "--pre-vote", "on or off", a.preVote);
    v.onOff("checkQuorum", "--check-quorum", "on or off", a.checkQuorum);
}
template <typename V>
void describe(SwitchRule& a, V& v) {
    v.command("switchRule", "rule", "Gives nodes the rule that they lack, and deletes their data (all stopped)");
    v.flag("on", "--off", "Takes the rule away again", a.on, false);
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
    v.numberOption("modRevision", "--mod-revision", "Only if the key was last changed at this revision", a.modRevision);
}
template <typename V>
void describe(Compact& a, V& v) {
    v.command("compact", "compact", "Removes old versions of keys; the newest of each stays");
    v.numberOption("revision", "--revision", "Up to this revision; without it up to the present one", a.revision);
}
template <typename V>
void describe(Defragment& a, V& v) {
    v.command("defragment", "defragment", "Gives the free pages of a node's store back to the disk");
    v.node("node", kNodeHelp, a.node);
}
template <typename V>
void describe(DisarmAlarms&, V& v) {
    v.command("disarmAlarms", "disarm", "Ends the alarms, so that writes are taken again");
}
template <typename V>
void describe(GrantLease& a, V& v) {
    v.command("grantLease", "grant", "Grants a lease");
    v.numberOption("ttlSeconds", "--ttl", "Seconds to live", a.ttlSeconds);
}
template <typename V>
void describe(RenewLease& a, V& v) {
    v.command("renewLease", "renew", "Gives a lease its whole time again");
    v.name("lease", kLeaseHelp, a.lease);
}
template <typename V>
void describe(PutWithLease& a, V& v) {
    v.command("putWithLease", "attach", "Writes a key that is deleted when its lease ends");
    v.name("lease", kLeaseHelp, a.lease);
    v.bytes("key", "Key", a.key);
    v.bytes("value", "Value", a.value);
}
template <typename V>
void describe(EditKey& a, V& v) {
    v.command("editKey", "edit", "Writes a key only if it is as it was when somebody looked at it");
    v.numberOption("modRevision", "--mod-revision", "Revision of its last change; without it: there is no such key",
                   a.modRevision);
    v.name("lease", "Lease that it has afterwards: an id in hex, or none", a.lease);
    v.bytes("key", "Key", a.key);
    v.bytes("value", "Value", a.value);
}
template <typename V>
void describe(RevokeLease& a, V& v) {
    v.command("revokeLease", "revoke", "Ends a lease, and deletes its keys");
    v.name("lease", kLeaseHelp, a.lease);
}

inline constexpr const char* kKeysHelp = "Keys; 'app/*' are all that begin with app/, '!app/theme' leaves that one out";
inline constexpr const char* kUnchangedHelp = "Only if none of the keys has changed after this revision";

template <typename V>
void describe(PutBackKeys& a, V& v) {
    v.command("putBackKeys", "put-back", "Puts keys back as they were at a revision: put-back --revision 33 'app/*'");
    v.numberOption("revision", "--revision", "The revision that the keys are put back to", a.revision);
    v.numberOption("unchangedSince", "--unchanged-since", kUnchangedHelp, a.unchangedSince);
    v.keys("keys", kKeysHelp, a.keys);
}
template <typename V>
void describe(DeleteKeys& a, V& v) {
    v.command("deleteKeys", "delete-keys", "Deletes keys, all or none: delete-keys 'app/session/*' app/theme");
    v.numberOption("unchangedSince", "--unchanged-since", kUnchangedHelp, a.unchangedSince);
    v.keys("keys", kKeysHelp, a.keys);
}
template <typename V>
void describe(ImportKeys& a, V& v) {
    v.command("importKeys", "import-keys", "Writes the keys and values of a JSON file");
    v.name("file", "What the app exported or 'etcdctl get --prefix -w json' printed, or {\"app/theme\":\"dark\"}",
           a.file);
}
template <typename V>
void describe(KeepVersions& a, V& v) {
    v.command("keepVersions", "keep-versions", "Bounds how many versions of a key are kept");
    v.numberOption("versions", "--versions", "So many of the newest; without it all", a.versions);
    v.bytes("key", "Key", a.key);
}

// A default-made action of each kind; ResolveHeld once for each of its verbs.
std::vector<Action> actionPrototypes();

// The node that the action is about; empty if it is none or several.
std::string actionNode(const Action& action);
// Whether it cannot be done without such a node.
bool needsOneNode(const Action& action);

std::string timeText(std::int64_t ms);                         // "200ms"
std::optional<std::int64_t> parseTime(std::string_view text);  // whole milliseconds, not negative
std::string shareText(double share);                           // "30%"; exactly the same number when read back
std::optional<double> parseShare(std::string_view text);       // "30%" or "0.3": 0 to 1
std::string heldText(const HeldName& message);                 // "n1:42", "n1:42@7" with its incarnation, or "all"
std::optional<HeldName> parseHeld(std::string_view text);

}  // namespace raftarium::control
