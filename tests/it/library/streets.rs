//! Street maps. The sample is made up; `scripts/testing/sample-streets.py` writes it.

mod server;

use std::fs;

use harness::library::Household;
use harness::prng::Prng;
use harness::tools::project;

const MAP: &[u8] = include_bytes!("streets/sample.pmtiles");
const AT: &str = "/api/v1/streets/town.pmtiles";

#[test]
fn a_damaged_map_is_refused_and_the_earlier_one_stays() {
    let home = Household::found();
    let node = home.serve();
    let client = node.client();
    let tile = || client.get(&format!("{AT}/14/8704/5972"));
    tile().is_problem(404, "street_map_unknown");
    assert_eq!(client.ask("PUT", AT, &[], MAP).status, 204);
    let good = tile().is(200).body;
    assert!(good.windows(5).any(|word| word == b"roads"));
    assert_eq!(client.get(&format!("{AT}/14/1/1")).status, 204);
    assert_eq!(
        client.get("/api/v1/streets").json()["maps"][0]["zooms"][1],
        14
    );

    let no_directory = [&MAP[..127], &vec![0; MAP.len() - 127]].concat();
    for damaged in [
        &[][..],
        b"<html>Not found</html>",
        &MAP[..100],
        &MAP[..MAP.len() - 1],
        &no_directory,
    ] {
        client
            .ask("PUT", AT, &[], damaged)
            .is_problem(400, "bad_street_map");
    }
    client
        .ask("PUT", "/api/v1/streets/..%2Ftown.pmtiles", &[], MAP)
        .is_problem(400, "bad_street_map");
    assert_eq!(tile().body, good);
    assert_eq!(
        fs::read_dir(home.root().join("streets")).unwrap().count(),
        1
    );

    // Damage on the disk: mostly in the header and the directory, which say where to read and how much.
    let mut prng = Prng::new(24);
    for round in 0..300 {
        let mut bytes = MAP.to_vec();
        let within = if round % 4 == 0 {
            MAP.len() as u64
        } else {
            250
        };
        bytes[usize::try_from(prng.below(within)).unwrap()] ^= 1 << prng.below(8);
        fs::write(home.root().join("streets/town.pmtiles"), bytes).unwrap();
        assert!(matches!(tile().status, 200 | 204 | 400), "round {round}");
    }
    assert_eq!(client.ask("DELETE", AT, &[], b"").status, 204);
    assert!(client.get("/api/v1/streets").json()["maps"][0].is_null());
}

/// `ui/src/map/streets.test.ts` checks what is drawn of them.
#[test]
fn real_extracts_are_accepted_and_give_their_tiles() {
    let real = project("../shared/other-programs/streets");
    if !real.is_dir() {
        return harness::skip::because("there are no real street maps");
    }
    let home = Household::found();
    let node = home.serve();
    let client = node.client();
    for (name, tile, layer) in [
        ("hmb.pmtiles", "15/5239/12701", "roads"),
        ("mws-omt.pmtiles", "14/8634/5292", "transportation"),
        ("shortbread.pmtiles", "14/8803/5376", "streets"),
    ] {
        let map = fs::read(real.join(name)).unwrap();
        assert_eq!(client.ask("PUT", AT, &[], &map).status, 204, "{name}");
        let tile = client.get(&format!("{AT}/{tile}")).is(200).body;
        assert!(String::from_utf8_lossy(&tile).contains(layer), "{name}");
    }
}
