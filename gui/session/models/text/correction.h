// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A correction is the offer to replace a mistyped line, as CorrectionBox shows it: {reason, line}, or an empty map.
#pragma once

#include "cluster/common/base/typed_syntax.h"
#include "gui/session/models/text/say.h"

#include <QVariantMap>

namespace raftarium::gui {

inline QVariantMap correctionOf(const std::optional<base::SyntaxCorrection>& found) {
    if (!found) return {};
    return {{QStringLiteral("reason"),
             say(base::Text{RAFTARIUM_TEXT("Correction", "This line has {0} in place of syntax. Did you mean:"),
                            {found->character}})},
            {QStringLiteral("line"), QString::fromStdString(found->line)}};
}

}  // namespace raftarium::gui
