// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/workspaces/wal/workspace/record_tree.h"

#include "gui/kit/theme/theme.h"

namespace raftarium::gui {

RecordTree::RecordTree(QObject* parent) : QObject(parent) {
    connect(&m_window, &RowWindow::changed, this, &RecordTree::refreshRows);
    connect(&m_window, &RowWindow::resized, this, &RecordTree::revealRequest);
    connect(Theme::instance(), &Theme::changed, this, &RecordTree::refreshRows);
}

void RecordTree::setBytes(RecordBytes* bytes) {
    if (bytes == m_bytes) return;
    if (m_bytes) m_bytes->disconnect(this);
    m_bytes = bytes;
    if (bytes) connect(bytes, &RecordBytes::recordChanged, this, &RecordTree::showRecord);
    emit bytesChanged();
    showRecord();
}

void RecordTree::showRecord() {
    if (log()) connect(log(), &WalModel::detailsChanged, this, &RecordTree::listVisible, Qt::UniqueConnection);
    m_decoded = m_bytes && m_bytes->any() ? m_bytes->decoded() : std::make_shared<const DecodedRecord>();
    m_selected = m_cursor = -1;
    setHovered(-1);
    listVisible();
    for (const int index : m_visible)
        if (m_selectedPath.find(node(index).name) != std::string::npos && pathOf(index) == m_selectedPath)
            m_selected = index;
    if (m_selected >= 0) m_cursor = static_cast<int>(selectedBytes().offset);
    revealRequest();
    emit recordChanged();
    emit selectionChanged();
}

// If the rows do not all fit, the request matters more than its envelopes.
void RecordTree::revealRequest() {
    constexpr int kRequestRows = 4;
    const auto rowOf = [this](auto test) {
        return static_cast<int>(std::ranges::find_if(m_visible, test) - m_visible.begin());
    };
    if (m_selected >= 0) return m_window.reveal(rowOf([this](int index) { return index >= m_selected; }));
    const int row = rowOf([this](int index) { return node(index).layer == inspect::WalLayer::request; });
    m_window.setFirst(row == m_window.count() ? 0 : row + kRequestRows - m_window.size());
}

std::string RecordTree::pathOf(int index) const {
    return index < 0 ? std::string()
                     : pathOf(node(index).parent) + '/' + node(index).name + '#' + std::to_string(node(index).ordinal);
}

inspect::TxnBranch RecordTree::takenBranch() const {
    if (!log() || number() < 0 || number() >= log()->total()) return inspect::TxnBranch::none;
    const auto outcome = log()->outcomeOf(log()->log().marks()[static_cast<std::size_t>(number())]);
    return outcome ? outcome->branch : inspect::TxnBranch::none;
}

bool RecordTree::isOpen(int index) const {
    if (!isBranch(index)) return false;
    if (const auto found = m_open.find(pathOf(index)); found != m_open.end()) return found->second;
    using Role = inspect::WalNode::Role;
    if (node(index).role == Role::success) return takenBranch() != inspect::TxnBranch::failure;
    if (node(index).role == Role::failure) return takenBranch() == inspect::TxnBranch::failure;
    return !node(index).folded;
}

void RecordTree::listVisible() {
    m_visible.clear();
    const auto count = static_cast<int>(m_decoded->tree.nodes.size());
    for (int index = 0; index < count; index = isOpen(index) ? index + 1 : node(index).end) m_visible.push_back(index);
    m_window.setCount(static_cast<int>(m_visible.size()));
    refreshRows();
}

void RecordTree::setHovered(int index) {
    if (index >= static_cast<int>(m_decoded->tree.nodes.size())) index = -1;
    if (std::exchange(m_hovered, index) != index) emit hoveredChanged();
}

int RecordTree::hoveredRow() const {
    const auto next = std::ranges::upper_bound(m_visible, m_hovered);
    return next == m_visible.begin() ? -1 : *std::prev(next);
}

inspect::ByteSpan RecordTree::bytesOf(int index) const {
    while (index >= 0 && node(index).span.length == 0) index = node(index).parent;
    return index < 0 ? inspect::ByteSpan() : node(index).span;
}

void RecordTree::setSelection(int index, int cursor) {
    m_selected = index;
    m_cursor = cursor >= 0 ? cursor : static_cast<int>(selectedBytes().offset);
    m_selectedPath = pathOf(index);
    bool opened = false;
    for (int above = node(index).parent; above >= 0; above = node(above).parent) {
        opened = opened || !isOpen(above);
        m_open[pathOf(above)] = true;
    }
    if (opened) listVisible();
    m_window.reveal(static_cast<int>(std::lower_bound(m_visible.begin(), m_visible.end(), index) - m_visible.begin()));
    emit selectionChanged();
}

void RecordTree::select(int index) {
    if (index >= 0 && index < static_cast<int>(m_decoded->tree.nodes.size())) setSelection(index, -1);
}

void RecordTree::selectByte(int byte) {
    if (size() == 0) return;
    byte = std::clamp(byte, 0, size() - 1);
    setSelection(m_decoded->tree.owners[static_cast<std::size_t>(byte)], byte);
}

void RecordTree::step(int rows) {
    if (m_visible.empty()) return;
    const qint64 from = std::upper_bound(m_visible.begin(), m_visible.end(), m_selected) - m_visible.begin() - 1;
    select(m_visible[static_cast<std::size_t>(std::clamp<qint64>(from + rows, 0, m_window.count() - 1))]);
}

void RecordTree::toggle(int index) {
    if (index < 0 || index >= static_cast<int>(m_decoded->tree.nodes.size()) || !isBranch(index)) return;
    const bool open = !isOpen(index);
    m_open[pathOf(index)] = open;
    listVisible();
    if (!open && m_selected > index && m_selected < node(index).end) select(index);
}

void RecordTree::collapse() {
    if (m_selected < 0) return;
    if (isOpen(m_selected))
        toggle(m_selected);
    else
        select(node(m_selected).parent);
}

void RecordTree::expand() {
    if (m_selected < 0) return;
    if (isOpen(m_selected))
        step(1);
    else
        toggle(m_selected);
}

}  // namespace raftarium::gui
