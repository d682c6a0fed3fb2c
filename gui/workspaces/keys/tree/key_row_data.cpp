// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file holds the part of KeyRows that provides the roles of each row.
#include "cluster/common/base/lease_id.h"
#include "gui/session/models/text/byte_text.h"
#include "gui/session/models/text/typed_bytes.h"
#include "gui/workspaces/keys/tree/key_rows.h"

#include <algorithm>

namespace raftarium::gui {

namespace {

constexpr std::size_t kRowNameBytes = 400;  // laying out a longer name takes time, and no row is that wide

// Whether a picture has bytes that are no text, besides backslashes, which are doubled.
bool hasByteEscapes(const QString& picture) {
    for (qsizetype at = picture.indexOf(u'\\'); at >= 0; at = picture.indexOf(u'\\', at + 2))
        if (picture.mid(at + 1, 1) != QLatin1String("\\")) return true;
    return false;
}

}  // namespace

QString KeyRows::nameOf(const Row& row, bool whole) const {
    // At the first level the whole key is the name; a key that ends with the separator of its branch keeps its last
    // part.
    std::size_t from = whole || row.depth == 0 ? 0 : row.parentSize;
    if (from >= row.item.key.size()) from = row.item.key.rfind(keys::kKeySeparator, from < 2 ? 0 : from - 2) + 1;
    const std::string name = row.item.key.substr(std::min(from, row.item.key.size()));
    return whole ? textOfBytes(name) : QString::fromStdString(base::byteTextEnds(name, kRowNameBytes));
}

QVariant KeyRows::data(const QModelIndex& index, int role) const {
    if (!checkIndex(index, CheckIndexOption::IndexIsValid)) return {};
    const Row& row = *m_rows[static_cast<std::size_t>(index.row())];
    switch (role) {
        case KindRole:
            return static_cast<int>(row.kind);
        case Qt::DisplayRole:
        case NameRole:
            return row.kind == More ? QString() : nameOf(row, false);
        case FullNameRole:
            return row.kind == More ? QString() : nameOf(row, true);
        case DepthRole:
            return row.depth;
        case OpenRole:
            return row.open;
        case KeysRole:
            return static_cast<double>(row.item.keys);
        case ValueRole: {
            // A backslash of a text is one; what is no text, or has line ends, is escaped to fit a line.
            const QByteArray bytes = QByteArray::fromStdString(row.beginning);
            const QString text = TypedBytes::formOf(bytes) == TypedBytes::Text
                                     ? TypedBytes::write(bytes, TypedBytes::Text)
                                     : textOfBytes(row.beginning);
            return row.beginning.size() < row.valueSize ? text + QChar(u'…') : text;
        }
        case EscapedRole:
            return hasByteEscapes(nameOf(row, false));
        case VersionRole:
            return static_cast<double>(row.item.version);
        case ModifiedRole:
            return static_cast<double>(row.item.modified);
        case LeaseRole:
            return row.item.lease == 0 ? QString() : QString::fromStdString(base::leaseIdText(row.item.lease));
        case LaterRole:
            return row.later == keys::LaterChange::changed;
        case LaterUnknownRole:
            return row.later >= keys::LaterChange::unknown;
        case DoubtfulRole:
            return row.later == keys::LaterChange::doubtful;
        case ChosenRole:
            return row.kind == More ? 0 : static_cast<int>(m_choice.markOf(row.item.key, row.kind == Branch));
        case PartlyRole:
            return row.kind == Branch && m_choice.differsBelow(row.item.key);
        default:
            return {};
    }
}

QHash<int, QByteArray> KeyRows::roleNames() const {
    return {{KindRole, "kind"},         {NameRole, "name"},       {FullNameRole, "fullName"},
            {DepthRole, "depth"},       {OpenRole, "open"},       {KeysRole, "keys"},
            {ValueRole, "value"},       {EscapedRole, "escaped"}, {VersionRole, "version"},
            {ModifiedRole, "modified"}, {LeaseRole, "lease"},     {LaterRole, "later"},
            {ChosenRole, "chosen"},     {PartlyRole, "partly"},   {LaterUnknownRole, "laterUnknown"},
            {DoubtfulRole, "doubtful"}};
}

}  // namespace raftarium::gui
