// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/export/capture/moving_picture.h"

#include <QSaveFile>

#include <webp/encode.h>
#include <webp/mux.h>

namespace raftarium::gui {

namespace {

constexpr int kEffort = 1;  // of 9: a frame of a window takes a tenth of a second

struct Data {
    Data() { WebPDataInit(&webp); }
    ~Data() { WebPDataClear(&webp); }
    Data(const Data&) = delete;
    Data& operator=(const Data&) = delete;
    WebPData webp;
};

struct Frame {
    Frame() { WebPPictureInit(&picture); }
    ~Frame() { WebPPictureFree(&picture); }
    Frame(const Frame&) = delete;
    Frame& operator=(const Frame&) = delete;
    WebPPicture picture;
};

class MovingPicture final : public FilmWriter {
public:
    MovingPicture(const QString& path, int framesPerSecond) : m_file(path), m_framesPerSecond(framesPerSecond) {}
    ~MovingPicture() override { WebPAnimEncoderDelete(m_encoder); }

    bool open() { return m_file.open(QIODevice::WriteOnly); }

    base::Status add(const QImage& image) override {
        if (!m_encoder) {
            WebPAnimEncoderOptions options;
            if (!WebPAnimEncoderOptionsInit(&options)) return failed();
            m_encoder = WebPAnimEncoderNew(image.width(), image.height(), &options);
            // Letters and thin lines stay sharp, and what does not move costs next to nothing.
            if (!WebPConfigInit(&m_config) || !WebPConfigLosslessPreset(&m_config, kEffort)) return failed();
            m_config.thread_level = 1;
        }
        const QImage plain = image.convertToFormat(QImage::Format_RGBX8888);
        Frame frame;
        frame.picture.use_argb = 1;
        frame.picture.width = plain.width();
        frame.picture.height = plain.height();
        const bool taken =
            m_encoder &&
            WebPPictureImportRGBX(&frame.picture, plain.constBits(), static_cast<int>(plain.bytesPerLine())) &&
            WebPAnimEncoderAdd(m_encoder, &frame.picture, timeMs(m_count), &m_config);
        ++m_count;
        return taken ? base::Status() : failed();
    }

    void finish(Done done) override {
        Data whole;
        if (!m_encoder || !WebPAnimEncoderAdd(m_encoder, nullptr, timeMs(m_count), nullptr) ||
            !WebPAnimEncoderAssemble(m_encoder, &whole.webp))
            return done(failed());
        const auto size = static_cast<qint64>(whole.webp.size);
        const bool written =
            m_file.write(reinterpret_cast<const char*>(whole.webp.bytes), size) == size && m_file.commit();
        done(written ? base::Status() : cannotWrite(m_file.fileName()));
    }

private:
    int timeMs(int frame) const { return frame * 1000 / m_framesPerSecond; }
    base::Error failed() const {
        const char* said = m_encoder ? WebPAnimEncoderGetError(m_encoder) : "";
        return base::sayError(base::Errc::ioError, {RAFTARIUM_TEXT("Export", "could not create {0}: {1}"),
                                                    {m_file.fileName().toStdString(), said}});
    }

    QSaveFile m_file;
    const int m_framesPerSecond;
    WebPConfig m_config = {};
    WebPAnimEncoder* m_encoder = nullptr;
    int m_count = 0;
};

}  // namespace

base::Result<std::unique_ptr<FilmWriter>> createMovingPicture(const QString& path, int framesPerSecond) {
    auto made = std::make_unique<MovingPicture>(path, framesPerSecond);
    if (!made->open()) return cannotWrite(path);
    return std::unique_ptr<FilmWriter>(std::move(made));
}

}  // namespace raftarium::gui
