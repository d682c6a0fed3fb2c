raftarium_layer(archive DEPS raftarium_base PRIVATE_DEPS external::zip Iconv::Iconv ZLIB::ZLIB)
