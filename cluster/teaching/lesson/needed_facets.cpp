// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/teaching/lesson/needed_facets.h"

#include "cluster/teaching/lesson/placeholders.h"

namespace raftarium::lesson {

std::vector<telemetry::Facet> facetsNeededBy(const Expression& expression) { return expression.facets().list(); }

std::vector<telemetry::Facet> facetsNeededBy(std::string_view text) {
    observe::FacetSet facets;
    if (const auto placeholders = placeholdersOf(text))
        for (const Expression& placeholder : *placeholders) facets |= placeholder.facets();
    return facets.list();
}

}  // namespace raftarium::lesson
