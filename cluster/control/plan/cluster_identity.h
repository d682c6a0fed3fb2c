// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// planCopyBetween() plans a copy whose target may be the source cluster itself, reached through another address.
#pragma once

#include "cluster/control/plan/plan_sources.h"

namespace raftarium::control {

struct CopyEnd {
    client::RangeReader read;
    bool linearizable = true;
};

// Works like planCopy(), but sets `toOtherCluster` from what the clusters report. Different cluster IDs prove that they
// differ. Equal IDs prove nothing, because etcd derives the ID from the peer URLs and the token, and a copied data
// directory keeps it. So if the IDs are equal or unknown, the stores are compared. Unless they differ, they count as
// one cluster, and a note or the error says so.
base::Result<WritePlan> planCopyBetween(const CopyEnd& source, const CopyEnd& target, CopyRequest request,
                                        const Progress& progress = {});

}  // namespace raftarium::control
