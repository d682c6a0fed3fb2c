// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A FacetSet lists the facets that a fact or a safety check depends on.
#pragma once

#include "cluster/observe/event.h"

#include <cstdint>
#include <initializer_list>
#include <vector>

namespace raftarium::observe {

class FacetSet {
public:
    constexpr FacetSet() = default;
    constexpr FacetSet(std::initializer_list<Facet> facets) {
        for (const Facet facet : facets) m_bits |= bitOf(facet);
    }

    constexpr bool empty() const { return m_bits == 0; }
    constexpr bool contains(Facet facet) const { return (m_bits & bitOf(facet)) != 0; }
    constexpr FacetSet& operator|=(FacetSet other) {
        m_bits |= other.m_bits;
        return *this;
    }

    // The evidence has every facet of this set.
    constexpr bool isKnownIn(const Evidence& evidence) const {
        for (std::size_t number = 0; number < kFacetCount; ++number)
            if (const auto facet = static_cast<Facet>(number); contains(facet) && !evidence.has(facet)) return false;
        return true;
    }

    // The facets are in the order of the enum.
    std::vector<Facet> list() const {
        std::vector<Facet> facets;
        for (std::size_t number = 0; number < kFacetCount; ++number)
            if (contains(static_cast<Facet>(number))) facets.push_back(static_cast<Facet>(number));
        return facets;
    }

private:
    static_assert(kFacetCount <= 16);
    static constexpr std::uint16_t bitOf(Facet facet) {
        return static_cast<std::uint16_t>(1U << static_cast<unsigned>(facet));
    }

    std::uint16_t m_bits = 0;
};

}  // namespace raftarium::observe
