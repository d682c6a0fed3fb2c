// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions shorten the long member names and large numbers of a production cluster.
#pragma once

#include "gui/kit/canvas/stage_view.h"

namespace raftarium::gui {

// Returns `names`, shortened so that each fits `width` and different names stay different where possible. The domain
// is dropped first, and then the beginning. Names of up to four characters never change.
std::vector<QString> shortNames(const std::vector<QString>& names, const Lettering& look, qreal width);
std::vector<QString> shortNames(const std::vector<ViewNode>& nodes, const Lettering& look, qreal width);

// Returns the term for a log cell. A term of more than three digits keeps only its last one, as in "…3".
QString cellTermText(std::uint64_t term);

// Returns an ellipsis and the last `digits` digits, or the whole number if that is no longer.
QString lastDigitsText(std::uint64_t number, std::size_t digits);

}  // namespace raftarium::gui
