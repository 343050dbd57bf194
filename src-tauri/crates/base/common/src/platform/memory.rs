//! Returns freed memory to the system.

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
        #[unsafe(export_name = "_rjem_malloc_conf")]
        static ALLOCATOR_OPTIONS: &[u8; 69] =
            b"background_thread:true,dirty_decay_ms:1000,narenas:1,tcache_max:2048\0";
    };
}

/// Returns the memory that C and C++ libraries have freed to the system. Only glibc keeps it otherwise.
pub fn release_freed_memory() {
    #[cfg(all(target_os = "linux", target_env = "gnu"))]
    #[expect(unsafe_code, reason = "the standard library does not wrap this call")]
    // SAFETY: It takes no pointer, locks what it changes, and leaves memory alone that is in use.
    unsafe {
        libc::malloc_trim(0);
    }
}

/// Limits the freed memory that glibc keeps at the end of each thread's heap. By itself it raises that limit up to
/// 64 MB, and [`release_freed_memory`] does not reach that memory.
pub fn limit_freed_memory() {
    #[cfg(all(target_os = "linux", target_env = "gnu"))]
    #[expect(unsafe_code, reason = "the standard library does not wrap this call")]
    // SAFETY: It takes no pointer, and only changes what happens to memory that is allocated or freed later.
    unsafe {
        libc::mallopt(libc::M_TRIM_THRESHOLD, 8 << 20);
        // The first call stops glibc from raising its mmap threshold, which starts at only 128 kB.
        libc::mallopt(libc::M_MMAP_THRESHOLD, 16 << 20);
    }
}
