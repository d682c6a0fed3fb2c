// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/listing/wal_field_help.h"

#include <absl/strings/str_split.h>

#include <algorithm>

namespace raftarium::inspect {
namespace {

constexpr FieldHelp kEnvelopeFieldHelp[] = {
    {"Frame", RAFTARIUM_TEXT("WalField",
                             "Eight bytes that say how long the record is, so that a reader knows where the next one "
                             "starts. Eight zero bytes mark the end of the data.")},
    {"Frame.length",
     RAFTARIUM_TEXT(
         "WalField",
         "The size of the record in bytes, without the frame and the padding. The lowest byte comes first.")},
    {"Frame.padding",
     RAFTARIUM_TEXT(
         "WalField",
         "The number of padding bytes after the record, in the low three bits. The top bit is set if there are any.")},
    {"Padding", RAFTARIUM_TEXT("WalField",
                               "Zeros that align the next frame to eight bytes. A frame’s length then never spans two "
                               "disk sectors, so a crash cannot tear it.")},
    {"Record", RAFTARIUM_TEXT("WalField",
                              "The envelope of everything in a WAL: a type, a checksum and the data. Records are only "
                              "appended, and never changed.")},
    {"Record.type",
     RAFTARIUM_TEXT("WalField",
                    "Says what the data is: metadata, a log entry, a HardState, a CRC seed or a snapshot marker. A CRC "
                    "seed starts each file, and carries the checksum over from the file before.")},
    {"Record.crc", RAFTARIUM_TEXT("WalField",
                                  "A CRC-32C checksum of the data, which continues the checksum of the record before. "
                                  "It reveals changed bytes, and also missing or reordered records.")},
    {"Record.data",
     RAFTARIUM_TEXT("WalField",
                    "The content of the record. This record’s type has no content that Raftarium can decode.")},
    {"Metadata", RAFTARIUM_TEXT("WalField",
                                "Names the member and the cluster that this WAL belongs to. Each file repeats it, so "
                                "that files of different members cannot be mixed.")},
    {"Metadata.NodeID",
     RAFTARIUM_TEXT("WalField",
                    "The ID of the member that wrote this WAL. A restarting node learns from it who it is.")},
    {"Metadata.ClusterID",
     RAFTARIUM_TEXT("WalField", "The ID of the cluster. Members reject messages that carry another cluster’s ID.")},
    {"Entry", RAFTARIUM_TEXT("WalField",
                             "One entry of the Raft log. A node saves it before acknowledging it, so the WAL also has "
                             "entries that never commit.")},
    {"Entry.Type", RAFTARIUM_TEXT("WalField",
                                  "Says who reads the data: etcd’s store (EntryNormal), or Raft itself for a "
                                  "membership change (EntryConfChange).")},
    {"Entry.Term", RAFTARIUM_TEXT("WalField",
                                  "The term of the leader that created this entry. Two entries with the same index and "
                                  "term are the same entry on every node.")},
    {"Entry.Index",
     RAFTARIUM_TEXT("WalField",
                    "The entry’s position in the log. If a later record has the same or a lower index, a new "
                    "leader has overwritten this entry.")},
    {"Entry.Data",
     RAFTARIUM_TEXT("WalField",
                    "The command that every node applies once the entry is committed. It is empty in a "
                    "new leader’s first entry, and in place of a membership change that the leader dropped.")},
    {"HardState", RAFTARIUM_TEXT("WalField",
                                 "The term, vote and commit index that Raft must remember across a restart. Only the "
                                 "last HardState in the WAL counts.")},
    {"HardState.term", RAFTARIUM_TEXT("WalField",
                                      "This node’s current term. It is fsynced before the node "
                                      "responds, so the node never returns to an older term.")},
    {"HardState.vote", RAFTARIUM_TEXT("WalField",
                                      "The member that this node voted for in this term, or 0. Saving it keeps a "
                                      "restarted node from voting twice in one term.")},
    {"HardState.commit", RAFTARIUM_TEXT("WalField",
                                        "The highest index that this node knew to be committed. It may lag, because "
                                        "the node can learn it again from the leader.")},
    {"Snapshot", RAFTARIUM_TEXT("WalField",
                                "Marks that a snapshot covers the log up to an index, so a restart can begin there. "
                                "The snapshot’s data is in other files.")},
    {"Snapshot.index",
     RAFTARIUM_TEXT("WalField", "The last entry that the snapshot covers. A new WAL starts with a marker at index 0.")},
    {"Snapshot.term",
     RAFTARIUM_TEXT(
         "WalField",
         "The term of the last entry that the snapshot covers. Raft needs it to check the entry that follows.")},
    {"Snapshot.conf_state",
     RAFTARIUM_TEXT(
         "WalField",
         "The membership at the snapshot. It is saved here because the entries that changed it may be deleted.")},
    {"ConfState.voters", RAFTARIUM_TEXT("WalField", "A member that votes and counts toward the quorum.")},
    {"ConfState.learners",
     RAFTARIUM_TEXT("WalField", "A member that receives the log, but does not vote or count toward the quorum.")},
    {"ConfState.voters_outgoing", RAFTARIUM_TEXT("WalField",
                                                 "A voter of the old configuration during a joint change. Until the "
                                                 "change ends, decisions need a majority of both configurations.")},
    {"ConfState.learners_next",
     RAFTARIUM_TEXT("WalField", "A voter that becomes a learner when the joint change ends.")},
    {"ConfState.auto_leave",
     RAFTARIUM_TEXT("WalField", "If true, the leader ends the joint configuration by itself as soon as that is safe.")},
    {"ConfChange",
     RAFTARIUM_TEXT(
         "WalField",
         "A change of one member. It goes through the log, so all nodes change their membership at the same index.")},
    {"ConfChange.id RequestHeader.ID InternalRaftRequest.ID Request.ID",
     RAFTARIUM_TEXT("WalField",
                    "Identifies the request, so that the member that proposed it can respond to the waiting client "
                    "once it is applied.")},
    {"ConfChange.type ConfChangeSingle.type",
     RAFTARIUM_TEXT("WalField",
                    "What happens to the member: it is added as a voter or a learner, removed, or updated. Adding an "
                    "existing learner as a voter promotes it.")},
    {"ConfChange.node_id ConfChangeSingle.node_id",
     RAFTARIUM_TEXT("WalField", "The ID of the member that this change is about.")},
    {"ConfChange.context ConfChangeV2.context",
     RAFTARIUM_TEXT("WalField",
                    "Data that Raft passes on without reading it. etcd stores the member’s peer URLs here, as JSON. "
                    "Only the initial members also have a name here.")},
    {"ConfChangeV2", RAFTARIUM_TEXT("WalField",
                                    "A change of several members at once, through a joint configuration. Without any "
                                    "changes, it ends the joint configuration.")},
    {"ConfChangeV2.transition", RAFTARIUM_TEXT("WalField",
                                               "Says whether a joint configuration is used, and whether the leader "
                                               "ends it by itself or waits for another request.")},
    {"ConfChangeV2.changes", RAFTARIUM_TEXT("WalField", "One of the member changes that take effect together.")},
    {"InternalRaftRequest", RAFTARIUM_TEXT("WalField",
                                           "etcd’s wrapper for a request that goes through Raft. It holds one request, "
                                           "and a header that says who sent it.")},
    {"InternalRaftRequest.header",
     RAFTARIUM_TEXT("WalField",
                    "Identifies the request and its user. Every node checks the user’s permissions when it applies the "
                    "entry, except for lease grants, compactions and alarms.")},
    {"RequestHeader.username",
     RAFTARIUM_TEXT("WalField",
                    "The etcd user who sent the request. With --client-cert-auth, it can be the Common Name of the "
                    "client’s certificate, even if authentication is disabled.")},
    {"RequestHeader.auth_revision",
     RAFTARIUM_TEXT("WalField",
                    "The revision of the users and roles when the request was authenticated. If they have changed "
                    "since, a request on keys is rejected.")},
};

}  // namespace

std::optional<base::TextTemplate> findFieldHelp(std::string_view name) {
    for (const auto table : {std::span<const FieldHelp>(kEnvelopeFieldHelp), requestFieldHelp()}) {
        for (const FieldHelp& help : table) {
            const std::vector<std::string> names = absl::StrSplit(std::string(help.names), ' ');
            if (std::ranges::count(names, name) > 0) return help.text;
        }
    }
    return std::nullopt;
}

base::Text explainField(const WalTree& tree, int index) {
    const WalNode& node = tree.nodes.at(static_cast<std::size_t>(index));
    const WalNode* const parent = node.parent < 0 ? nullptr : &tree.nodes[static_cast<std::size_t>(node.parent)];
    // The data of a record or an entry is named after the message that it holds.
    const bool isEnvelope = node.schemaName == "Record.data" || node.schemaName == "Entry.Data";
    std::string name = node.schemaName;
    if (parent == nullptr || (isEnvelope && node.heading && node.payload().length > 0)) name = node.name;
    if (parent != nullptr && node.layer == WalLayer::frame) name = "Frame." + node.name;
    if (const auto help = findFieldHelp(name)) return {*help, {}};
    for (int above = node.parent; above >= 0; above = tree.nodes[static_cast<std::size_t>(above)].parent) {
        const std::string& owner = tree.nodes[static_cast<std::size_t>(above)].schemaName;
        if (owner.ends_with(".value") || owner.ends_with(".Val") || owner.ends_with(".context"))
            return {RAFTARIUM_TEXT("WalField",
                                   "A field inside the stored value. Raft and etcd’s store treat that value as plain "
                                   "bytes, and Raftarium decodes it only to show it."),
                    {}};
    }
    if (node.name == "?")
        return {RAFTARIUM_TEXT("WalField", "These bytes are not valid protobuf, so the record is probably damaged."),
                {}};
    return {RAFTARIUM_TEXT("WalField",
                           "Raftarium does not know this field number. It comes from a later release of etcd, or the "
                           "record is damaged."),
            {}};
}

}  // namespace raftarium::inspect
