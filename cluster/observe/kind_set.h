// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Kinds of events as a set: whoever looks for rare ones passes over long stretches of the history that have none.
#pragma once

#include "cluster/observe/event.h"

#include <cstddef>
#include <cstdint>
#include <type_traits>
#include <variant>

namespace raftarium::observe {

using KindSet = std::uint64_t;  // a bit for each alternative of EventKind
static_assert(std::variant_size_v<EventVariant> <= 64);

namespace detail {
template <typename Kind, typename... All>
constexpr std::size_t placeIn(const std::variant<All...>*) {
    std::size_t place = 0;
    const bool found = ((std::is_same_v<Kind, All> || (++place, false)) || ...);
    return found ? place : 64;  // no shift takes it: an unknown kind does not compile
}
}  // namespace detail

// kindSet<KeyChanged, LeaseChanged>()
template <typename... Kinds>
consteval KindSet kindSet() {
    return ((KindSet{1} << detail::placeIn<Kinds>(static_cast<const EventKind*>(nullptr))) | ...);
}
inline KindSet kindSetOf(const Event& event) { return KindSet{1} << event.kind.index(); }

}  // namespace raftarium::observe
