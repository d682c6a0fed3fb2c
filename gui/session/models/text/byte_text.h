// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Bytes as text and back (cluster/common/base/byte_text.h) for the models of the app.
#pragma once

#include "cluster/common/base/byte_text.h"

#include <QByteArray>
#include <QString>

#include <optional>
#include <string>

namespace raftarium::gui {

inline QString textOfBytes(const std::string& bytes) { return QString::fromStdString(base::byteText(bytes)); }
inline QString textOfBytes(const QByteArray& bytes) { return textOfBytes(bytes.toStdString()); }

// The bytes that textOfBytes() shows so; nullopt if it shows none so. What a person types is read by typed_bytes.h.
inline std::optional<std::string> bytesOfShown(const QString& shown) { return base::bytesOfText(shown.toStdString()); }

}  // namespace raftarium::gui
