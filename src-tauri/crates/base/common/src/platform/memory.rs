//! The allocator, which returns freed memory to the system.

/// Makes jemalloc the allocator of a program, except on Windows. The program must depend on `tikv-jemallocator`.
///
/// A node handles requests on many threads for weeks. With glibc's allocator or mimalloc, fragmentation in each thread
/// doubles its memory use. `docs/internals/performance.md` has the comparison.
#[macro_export]
macro_rules! use_jemalloc {
    () => {
        #[cfg(not(windows))]
        #[global_allocator]
        static ALLOCATOR: tikv_jemallocator::Jemalloc = tikv_jemallocator::Jemalloc;

        /// Without a thread of its own, jemalloc keeps what a thread has freed until that thread allocates again.
        /// Work moves between threads, so several arenas and large caches would each hold their own unused pages.
        #[cfg(all(target_os = "linux", target_env = "gnu"))]
        #[allow(unsafe_code, reason = "jemalloc reads its options from this symbol")]
        // SAFETY: jemalloc defines it weakly, as a pointer to a C string that it only reads.
        #[unsafe(export_name = "malloc_conf")]
        static ALLOCATOR_OPTIONS: &[u8; 69] =
            b"background_thread:true,dirty_decay_ms:1000,narenas:1,tcache_max:2048\0";
    };
}
