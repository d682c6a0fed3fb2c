// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/kit/theme/shape_node.h"

#include <QQuickWindow>
#include <QSGTextureMaterial>
#include <QSGVertexColorMaterial>

#include <algorithm>
#include <bit>
#include <cmath>
#include <cstring>

namespace raftarium::gui {

namespace {

static_assert(sizeof(MeshVertex) == sizeof(QSGGeometry::ColoredPoint2D));

// Indices of 32 bits: such a node is drawn from its own buffers, and not copied together with others.
std::unique_ptr<QSGGeometryNode> makeNode(const QSGGeometry::AttributeSet& attributes, QSGMaterial* material) {
    auto node = std::make_unique<QSGGeometryNode>();
    auto* geometry = new QSGGeometry(attributes, 0, 0, QSGGeometry::UnsignedIntType);
    geometry->setDrawingMode(QSGGeometry::DrawTriangles);
    geometry->setVertexDataPattern(QSGGeometry::StreamPattern);
    geometry->setIndexDataPattern(QSGGeometry::StreamPattern);
    node->setGeometry(geometry);
    material->setFlag(QSGMaterial::Blending);
    node->setMaterial(material);
    node->setFlags(QSGNode::OwnsGeometry | QSGNode::OwnsMaterial);
    node->setFlag(QSGNode::OwnedByParent, false);
    return node;
}

// A mesh that is another one with each frame keeps its memory, here and in the driver, if its size changes seldom: in
// steps of an eighth to a quarter of it.
int roomFor(std::size_t count) {
    if (count == 0) return 0;
    const std::size_t step = std::max<std::size_t>(48, std::bit_floor(count) / 4);
    return static_cast<int>((count + step - 1) / step * step);
}

// What is over draws nothing, and lies where the first vertex does: the scene graph looks at all of them.
template <typename Vertex>
void fillRest(QSGGeometry& geometry, std::size_t vertices, std::size_t indices) {
    if (vertices == 0) return;
    auto* vertex = static_cast<Vertex*>(geometry.vertexData());
    std::fill(vertex + vertices, vertex + geometry.vertexCount(), vertex[0]);
    std::fill(geometry.indexDataAsUInt() + indices, geometry.indexDataAsUInt() + geometry.indexCount(), 0U);
}

void setMesh(QSGGeometryNode& node, const Mesh& mesh) {
    QSGGeometry* geometry = node.geometry();
    geometry->allocate(roomFor(mesh.vertices.size()), 3 * roomFor(mesh.indices.size() / 3));
    if (!mesh.vertices.empty()) {
        std::memcpy(geometry->vertexData(), mesh.vertices.data(), mesh.vertices.size() * sizeof(MeshVertex));
        std::memcpy(geometry->indexDataAsUInt(), mesh.indices.data(), mesh.indices.size() * sizeof(std::uint32_t));
    }
    fillRest<QSGGeometry::ColoredPoint2D>(*geometry, mesh.vertices.size(), mesh.indices.size());
    node.markDirty(QSGNode::DirtyGeometry);
}

void setLetters(QSGGeometryNode& node, const std::vector<GlyphSheet::Placed>& letters, const QSizeF& sheet) {
    QSGGeometry* geometry = node.geometry();
    geometry->allocate(roomFor(letters.size() * 4), 3 * roomFor(letters.size() * 2));
    QSGGeometry::TexturedPoint2D* vertex = geometry->vertexDataAsTexturedPoint2D();
    std::uint32_t* index = geometry->indexDataAsUInt();
    const auto set = [&](const QPointF& to, const QPointF& from) {
        vertex++->set(static_cast<float>(to.x()), static_cast<float>(to.y()),
                      static_cast<float>(from.x() / sheet.width()), static_cast<float>(from.y() / sheet.height()));
    };
    std::uint32_t first = 0;
    for (const GlyphSheet::Placed& letter : letters) {
        set(letter.to[0], letter.from.topLeft());
        set(letter.to[1], letter.from.topRight());
        set(letter.to[2], letter.from.bottomLeft());
        set(letter.to[3], letter.from.bottomRight());
        for (const std::uint32_t corner : {0U, 1U, 2U, 1U, 3U, 2U}) *index++ = first + corner;
        first += 4;
    }
    fillRest<QSGGeometry::TexturedPoint2D>(*geometry, letters.size() * 4, letters.size() * 6);
    node.markDirty(QSGNode::DirtyGeometry);
}

}  // namespace

void ShapeNode::show(const ShapeList& shapes, const ShapeRevisions& revisions, QQuickWindow& window, qreal ratio,
                     QPointF corner) {
    const bool all = ratio != m_ratio;
    m_ratio = ratio;
    const auto parts = shapes.parts();
    while (m_parts.size() > parts.size()) {
        removeChildNode(m_parts.back().node.get());
        m_parts.pop_back();
    }
    while (m_parts.size() < parts.size()) {
        m_parts.push_back({makeNode(QSGGeometry::defaultAttributes_ColoredPoint2D(), new QSGVertexColorMaterial), 0});
        if (m_texts)
            insertChildNodeBefore(m_parts.back().node.get(), m_texts.get());
        else
            appendChildNode(m_parts.back().node.get());
    }
    for (std::size_t i = 0; i < parts.size(); ++i) {
        if (!all && m_parts[i].revision == revisions.parts[i]) continue;
        m_parts[i].revision = revisions.parts[i];
        ShapeList::tessellate(parts[i], m_mesh, 1 / ratio);
        setMesh(*m_parts[i].node, m_mesh);
    }
    const auto behind = [ratio](qreal at) { return at - std::floor(at * ratio + 1e-3) / ratio; };
    const QPointF shift(behind(corner.x()), behind(corner.y()));
    if (!all && m_textRevision == revisions.texts && shift == m_shift) return;
    m_shift = shift;
    m_textRevision = revisions.texts;
    showTexts(shapes.texts(), window);
}

void ShapeNode::showTexts(const std::vector<LetteredText>& texts, QQuickWindow& window) {
    m_sheet.setGrid(m_ratio, m_shift);
    m_sheet.write(texts, m_letters);
    if (m_letters.empty() && !m_texts) return;
    if (!m_texts) {
        m_texts = makeNode(QSGGeometry::defaultAttributes_TexturedPoint2D(), new QSGTextureMaterial);
        appendChildNode(m_texts.get());
    }
    if (m_sheetVersion != m_sheet.version() && !m_sheet.picture().isNull()) {
        m_sheetVersion = m_sheet.version();
        m_texture.reset(window.createTextureFromImage(m_sheet.picture(), QQuickWindow::TextureHasAlphaChannel));
        auto* material = static_cast<QSGTextureMaterial*>(m_texts->material());
        material->setTexture(m_texture.get());
        material->setFiltering(QSGTexture::Linear);
        material->setFlag(QSGMaterial::Blending);
        m_texts->markDirty(QSGNode::DirtyMaterial);
    }
    setLetters(*m_texts, m_letters, m_sheet.picture().isNull() ? QSizeF(1, 1) : QSizeF(m_sheet.picture().size()));
}

}  // namespace raftarium::gui
