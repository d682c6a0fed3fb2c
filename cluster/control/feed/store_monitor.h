// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This function adds the results of compareStores() to a LiveFeed. The stores are compared on a thread of their own,
// for as long as the feed exists. Only a result that changes the findings becomes an event, so a healthy cluster has
// none.
#pragma once

#include "cluster/control/feed/live_feed.h"

#include <memory>
#include <vector>

namespace raftarium::control {

// Returns the observer to give to the feed. `recording` may be null. `past` has the events that the observer got
// elsewhere, so that a finding among them can be withdrawn.
LiveFeed::Observer withStoreComparisons(LiveFeed::Observer observer, std::shared_ptr<Cluster> cluster,
                                        std::shared_ptr<Recording> recording = nullptr,
                                        const std::vector<observe::Event>& past = {});

}  // namespace raftarium::control
