// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/action/action.h"

#include <array>
#include <utility>

namespace raftarium::control {

namespace {

template <typename... Kinds>
ActionVariant movedFrom(std::size_t index, void* kind, const std::variant<Kinds...>* /*variant*/) {
    static constexpr std::array kMovers{+[](void* source) {
        return ActionVariant(std::in_place_type<Kinds>, std::move(*static_cast<Kinds*>(source)));
    }...};
    return kMovers[index](kind);
}

}  // namespace

Action::Action() = default;
Action::Action(std::size_t index, void* kind)
    : ActionVariant(movedFrom(index, kind, static_cast<const ActionVariant*>(nullptr))) {}
Action::Action(const Action& other) = default;
Action::Action(Action&& other) noexcept = default;
Action::~Action() = default;
Action& Action::operator=(const Action& other) = default;
Action& Action::operator=(Action&& other) noexcept = default;

bool operator==(const Action& a, const Action& b) {
    return static_cast<const ActionVariant&>(a) == static_cast<const ActionVariant&>(b);
}

}  // namespace raftarium::control
