// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/listing/wal_effect_text.h"

#include "cluster/common/base/byte_text.h"

namespace raftarium::inspect {

namespace effect_text {
namespace {

using base::Text;

base::TextTemplate purposeOf(WalType type) {
    switch (type) {
        case WalType::range:
            return RAFTARIUM_TEXT("Effect", "It only reads, so it changes no keys.");
        case WalType::compact:
            return RAFTARIUM_TEXT("Effect", "It discards old versions of all keys. Current values stay as they are.");
        case WalType::leaseGrant:
            return RAFTARIUM_TEXT("Effect",
                                  "It creates a lease, and changes no keys. Later puts can attach keys to it.");
        case WalType::leaseCheckpoint:
            return RAFTARIUM_TEXT("Effect", "It saves the remaining time of leases, and changes no keys.");
        case WalType::alarm:
            return RAFTARIUM_TEXT("Effect", "It raises, disarms or lists alarms, and changes no keys.");
        case WalType::auth:
            return RAFTARIUM_TEXT("Effect", "It concerns only users, roles and logins, so it changes no keys.");
        case WalType::confChange:
            return RAFTARIUM_TEXT("Effect", "It changes the cluster’s membership, and no keys.");
        case WalType::publish:
            return RAFTARIUM_TEXT("Effect", "It records a member’s name and client URLs, and changes no keys.");
        case WalType::version:
        case WalType::downgrade:
            return RAFTARIUM_TEXT("Effect",
                                  "It records the version of etcd that the cluster uses, and changes no keys.");
        case WalType::noop:
            return RAFTARIUM_TEXT("Effect",
                                  "It changes no keys. A new leader appends an empty entry, because committing an "
                                  "entry of its own term also commits all earlier ones. A leader also leaves one in "
                                  "place of a membership change that arrives while another is pending.");
        case WalType::v2Request:
            return RAFTARIUM_TEXT("Effect", "It belongs to etcd’s old v2 API, so it changes no v3 keys.");
        default:
            return RAFTARIUM_TEXT("Effect", "Its request cannot be decoded, so its effect is unknown.");
    }
}

base::TextTemplate whyNoChange(WalType type) {
    if (type == WalType::deleteRange)
        return RAFTARIUM_TEXT("Effect", "No key matches, so it deletes nothing and creates no revision.");
    if (type == WalType::leaseRevoke)
        return RAFTARIUM_TEXT("Effect", "The lease has no keys, so revoking it creates no revision.");
    return RAFTARIUM_TEXT("Effect", "It changes no keys, so it creates no revision.");
}

Text changeText(WalType type, const EntryOutcome& outcome, const std::string& user) {
    if (outcome.mayChangeKeys || (outcome.changedKeys && outcome.mayBeRejected))
        return {RAFTARIUM_TEXT("Effect", "The files do not show whether it changes any keys."), {}};
    if (!outcome.changedKeys && outcome.mayBeRejected)
        return {RAFTARIUM_TEXT("Effect", "It changes no keys. The files do not show whether it was rejected."), {}};
    if (!outcome.changedKeys) return {whyNoChange(type), {}};
    Text created{RAFTARIUM_TEXT("Effect", "It creates a revision, but the files do not show which one."), {}};
    if (outcome.knowsRevision())
        created = {RAFTARIUM_TEXT("Effect", "It creates revision {0}."), {outcome.revision}};
    else if (outcome.hasRevisionLimit())
        created = {RAFTARIUM_TEXT("Effect", "It creates one of the revisions {0} to {1}."),
                   {outcome.revision, outcome.maxRevision}};
    if (type != WalType::leaseRevoke) return created;
    if (!user.empty())
        return {RAFTARIUM_TEXT("Effect", "{1} revoked the lease, which deletes its keys. {0}"),
                {created, base::byteText(user)}};
    return {RAFTARIUM_TEXT("Effect", "The lease expired or was revoked, which deletes its keys. {0}"), {created}};
}

}  // namespace
}  // namespace effect_text

base::Text effectSentence(WalType type, const std::optional<EntryOutcome>& outcome, const std::string& user) {
    if (outcome && outcome->error == "rejected")  // the model does not know etcd's message
        return {
            RAFTARIUM_TEXT("Effect", "It changes nothing, because every node rejects it. The files do not show why."),
            {}};
    if (outcome && !outcome->error.empty())
        return {RAFTARIUM_TEXT("Effect",
                               "It changes nothing, because every node rejects it with “{0}”. etcd logs a request "
                               "first, and checks it only when it is applied."),
                {outcome->error}};
    const bool canFail = type == WalType::compact || type == WalType::confChange || type == WalType::leaseGrant;
    if (canFail && (!outcome || outcome->mayBeRejected))
        return {RAFTARIUM_TEXT("Effect", "The files do not show whether it was rejected. If not: {0}"),
                {base::Text{effect_text::purposeOf(type), {}}}};
    if (!canChangeKeys(type)) return {effect_text::purposeOf(type), {}};
    if (!outcome) return {RAFTARIUM_TEXT("Effect", "Its effect is unknown."), {}};
    const base::Text change = effect_text::changeText(type, *outcome, user);
    if (outcome->branch == TxnBranch::success)
        return {RAFTARIUM_TEXT("Effect", "All comparisons hold, so the success branch runs. {0}"), {change}};
    if (outcome->branch == TxnBranch::failure)
        return {RAFTARIUM_TEXT("Effect", "Not all comparisons hold, so the failure branch runs. {0}"), {change}};
    return change;
}

}  // namespace raftarium::inspect
