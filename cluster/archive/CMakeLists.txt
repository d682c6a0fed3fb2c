pkg_check_modules(LIBZIP REQUIRED IMPORTED_TARGET GLOBAL libzip)
find_package(ZLIB REQUIRED)
raftarium_layer(archive DEPS raftarium_base PRIVATE_DEPS PkgConfig::LIBZIP ZLIB::ZLIB)
