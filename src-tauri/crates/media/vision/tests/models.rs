//! Runs the real models on the pictures that `scripts/install test-system` prepares, and on damaged models.

#![allow(
    clippy::disallowed_methods,
    reason = "these system tests have real models"
)]
#![allow(clippy::unwrap_used, reason = "helpers of tests")]

use std::env::consts::{DLL_PREFIX, DLL_SUFFIX};
use std::path::{Path, PathBuf};
use std::sync::LazyLock;
use std::time::Duration;
use std::{env, fs, thread};

use kinfolio_metadata::FileHash;
use kinfolio_resize::{FilterType, resize};
use kinfolio_vision::{
    Clusters, Description, Embedding, FACES_MAX, Findings, Job, Models, VisionError,
};
use tempfile::TempDir;
use turbojpeg::{Image, PixelFormat, Subsamp};

static MODELS: LazyLock<Models> =
    LazyLock::new(|| Models::new(vec![cached("test-models"), cached("test-scenes")]));

fn cached(path: &str) -> PathBuf {
    let caches = env::var_os("XDG_CACHE_HOME")
        .map_or_else(|| env::home_dir().unwrap().join(".cache"), PathBuf::from);
    let path = env::var_os("KINFOLIO_CACHE")
        .map_or(caches.join("kinfolio"), PathBuf::from)
        .join(path);
    assert!(
        path.exists(),
        "{} is missing: run `scripts/install test-system`",
        path.display()
    );
    path
}

fn picture(name: &str) -> Vec<u8> {
    fs::read(cached(&format!("test-pictures/{name}.jpg"))).unwrap()
}

fn analyse(job: Job, jpeg: &[u8]) -> Findings {
    MODELS.analyse(job, jpeg).unwrap().1
}

fn drawn(width: usize, height: usize, colour: impl Fn(usize, usize) -> [u8; 3]) -> Vec<u8> {
    let pixels: Vec<u8> = (0..width * height)
        .flat_map(|at| colour(at % width, at / width))
        .collect();
    let image = Image {
        pixels: &pixels[..],
        width,
        pitch: width * 3,
        height,
        format: PixelFormat::RGB,
    };
    turbojpeg::compress(image, 90, Subsamp::Sub2x2)
        .unwrap()
        .to_vec()
}

/// The colours of a picture at another size.
fn scaled(name: &str, width: usize, height: usize) -> impl Fn(usize, usize) -> [u8; 3] {
    let image = turbojpeg::decompress(&picture(name), PixelFormat::RGB).unwrap();
    let from = (image.width as u32, image.height as u32);
    let to = (width as u32, height as u32);
    let pixels = resize(&image.pixels, 3, from, to, FilterType::Lanczos3).unwrap();
    move |x, y| pixels.as_chunks().0[y * width + x]
}

/// A folder with copies of files from the cache, under new names.
fn folder_with(files: &[(&str, &str)]) -> TempDir {
    let folder = TempDir::new().unwrap();
    for (name, source) in files {
        let target = folder.path().join(name);
        fs::create_dir_all(target.parent().unwrap()).unwrap();
        fs::copy(cached(source), target).unwrap();
    }
    folder
}

fn scene_folder() -> TempDir {
    folder_with(&[
        ("scenes/image.onnx", "test-scenes/scenes/image.onnx"),
        ("scenes/text.onnx", "test-scenes/scenes/text.onnx"),
        ("scenes/tokenizer.json", "test-scenes/scenes/tokenizer.json"),
        ("scenes/model.toml", "test-scenes/scenes/model.toml"),
    ])
}

fn before_the_others(folder: &TempDir) -> Models {
    Models::new(vec![folder.path().into(), cached("test-models")])
}

fn halve(path: &Path) {
    let file = fs::File::options().write(true).open(path).unwrap();
    file.set_len(file.metadata().unwrap().len() / 2).unwrap();
}

#[track_caller]
fn assert_unusable(models: &Models, job: Job, file: &str, reason: &str) {
    let error = models.model(job).unwrap_err();
    let message = error.to_string();
    let is_expected =
        message.contains(&format!("{file} cannot be used")) && message.contains(reason);
    assert!(is_expected, "{error}");
    assert_eq!(models.analyse(job, &picture("things/cat")), Err(error));
}

fn runtime() -> String {
    format!("{DLL_PREFIX}onnxruntime{DLL_SUFFIX}")
}

#[test]
fn six_people_make_six_clusters() {
    let faces: Vec<_> = (0..24)
        .map(|number| {
            let name = format!("faces/s{:02}/{:02}", number / 4 + 1, number % 4 + 1);
            let [face] = analyse(Job::Faces, &picture(&name))
                .faces
                .try_into()
                .unwrap();
            (FileHash([number; 32]), face.embedding)
        })
        .collect();
    let mut clusters = Clusters::default().of(&faces);
    assert!(
        clusters.chunks(4).all(|person| person == [person[0]; 4]),
        "{clusters:?}"
    );
    clusters.sort_unstable();
    clusters.dedup();
    assert_eq!(clusters.len(), 6);
}

#[test]
fn a_face_is_found_at_its_place_at_any_size() {
    let [face] = analyse(Job::Faces, &picture("people/astronaut"))
        .faces
        .try_into()
        .unwrap();
    assert_eq!(
        face.area
            .same_face(["3400,1200,5300,3500".parse().unwrap()]),
        Some(0),
        "{}",
        face.area
    );

    let small = analyse(Job::Faces, &picture("faces/s01/01")).faces;
    let large = scaled("faces/s01/01", 1600, 1600);
    let [large] = analyse(
        Job::Faces,
        &drawn(1080, 1080, |x, y| large(x + 260, y + 300)),
    )
    .faces
    .try_into()
    .unwrap();
    assert!(large.embedding.similarity(&small[0].embedding) > 0.8);
}

#[test]
fn animals_and_blurred_or_tiny_faces_are_left_out() {
    let tiny = drawn(48, 48, scaled("faces/s01/01", 48, 48));
    for (number, jpeg) in [
        picture("not-people/cat"),
        picture("not-people/blurred"),
        tiny,
    ]
    .iter()
    .enumerate()
    {
        assert_eq!(analyse(Job::Faces, jpeg).faces, [], "picture {number}");
    }
}

#[test]
fn face_results_are_the_same_without_the_object_model() {
    let folder = folder_with(&[
        ("faces/detect.onnx", "test-models/faces/detect.onnx"),
        ("faces/embed.onnx", "test-models/faces/embed.onnx"),
        (&runtime(), &format!("test-models/{}", runtime())),
    ]);
    let alone = Models::new(vec![folder.path().into()]);
    let jpeg = picture("faces/s01/01");
    assert_eq!(
        alone.analyse(Job::Faces, &jpeg).unwrap(),
        MODELS.analyse(Job::Faces, &jpeg).unwrap()
    );
}

#[test]
fn the_largest_of_300_faces_are_kept_and_other_jobs_do_not_wait() {
    let face = scaled("faces/s01/01", 84, 84);
    let crowd = drawn(20 * 54, 15 * 64, |x, y| face(x % 54 + 15, y % 64 + 10));
    let models = Models::new(vec![cached("test-models"), cached("test-scenes")]);
    // Only the trial run of a new model waits.
    models.model(Job::Scenes).unwrap();

    let faces = thread::scope(|scope| {
        let analysis = scope.spawn(|| models.analyse(Job::Faces, &crowd).unwrap().1.faces);
        thread::sleep(Duration::from_secs(1));
        models.model(Job::Faces).unwrap();
        models.describe("red").unwrap();
        assert!(!analysis.is_finished());
        analysis.join().unwrap()
    });
    assert_eq!(faces.len(), FACES_MAX);
    assert!(faces.is_sorted_by(|a, b| a.area.size() >= b.area.size()));
}

#[test]
fn calls_that_overlap_find_the_same_and_their_memory_can_be_freed() {
    let models = Models::new(vec![cached("test-models")]);
    let jpegs = ["01", "02", "03", "04"].map(|number| picture(&format!("faces/s01/{number}")));
    let faces = |jpeg: &Vec<u8>| models.analyse(Job::Faces, jpeg).unwrap();
    let one_by_one = jpegs.each_ref().map(faces);
    assert_eq!(models.cores_in_memory(), 1);
    let at_once = thread::scope(|scope| {
        let threads = jpegs.each_ref().map(|jpeg| scope.spawn(|| faces(jpeg)));
        threads.map(|thread| thread.join().unwrap())
    });
    assert_eq!(at_once, one_by_one);
    models.keep_in_memory(1);
    assert_eq!(models.cores_in_memory(), 1);
}

#[test]
fn things_are_named_and_similar_pictures_have_similar_embeddings() {
    let [cat, coffee] =
        ["things/cat", "things/coffee"].map(|name| analyse(Job::Things, &picture(name)));
    assert_eq!(cat.things, ["cat"]);
    assert!(
        coffee.things.contains(&"cup".to_owned()),
        "{:?}",
        coffee.things
    );
    let whole = scaled("things/cat", 450, 300);
    let mirrored_part = analyse(Job::Things, &drawn(360, 260, |x, y| whole(400 - x, y + 20)));
    let [cat, coffee, mirrored_part] =
        [cat, coffee, mirrored_part].map(|findings| findings.embedding.unwrap());
    assert!(cat.similarity(&mirrored_part) > 0.7);
    assert!(cat.similarity(&coffee).abs() < 0.25);
}

#[test]
fn text_is_read_in_order_even_when_rotated() {
    let expected = "Bäckerei Sonnenschein\nRechnung Nr. 2041\n4 Brötchen 2,40\n1 Apfelkuchen 3,10\nSumme 5,50 EUR";
    assert_eq!(analyse(Job::Text, &picture("text/receipt")).text, expected);
    let receipt = scaled("text/receipt", 512, 384);
    assert_eq!(
        analyse(Job::Text, &drawn(384, 512, |x, y| receipt(511 - y, x))).text,
        expected
    );
    assert_eq!(analyse(Job::Text, &picture("things/cat")).text, "");
}

fn is_candidate(description: &Description, picture: &Embedding) -> bool {
    description.score(picture) >= description.cut_off(f32::MIN)
}

#[test]
fn a_description_fits_the_picture_of_its_colour() {
    let (model, red) = MODELS
        .analyse(Job::Scenes, &drawn(90, 60, |_, _| [220, 30, 30]))
        .unwrap();
    let fits = |text: &str| {
        let description = MODELS.describe(text).unwrap();
        assert_eq!(description.model, model);
        is_candidate(&description, red.embedding.as_ref().unwrap())
    };
    assert!(fits("something RED") && fits(&"red ".repeat(10_000)));
    assert!(!fits("blue") && !fits("a dog") && !fits(""));
}

#[test]
fn odd_pictures_have_no_findings_and_damaged_ones_are_refused() {
    for job in Job::ALL {
        for (width, height) in [(1, 1), (3000, 1), (2, 1080)] {
            let findings = analyse(job, &drawn(width, height, |_, _| [90; 3]));
            assert_eq!(
                Findings {
                    embedding: None,
                    ..findings
                },
                Findings::default()
            );
        }
        for jpeg in [&b""[..], b"not a picture", &picture("things/cat")[..2000]] {
            assert!(matches!(
                MODELS.analyse(job, jpeg),
                Err(VisionError::Picture(_))
            ));
        }
    }
}

#[test]
fn added_changed_and_removed_model_files_are_detected() {
    let folder = scene_folder();
    let scenes = folder.path().join("scenes");
    let aside = folder.path().join("aside");
    let models = before_the_others(&folder);
    let settings = |text: &str| {
        fs::write(
            scenes.join("model.toml"),
            format!("size = 32\ntokens = 16\n{text}"),
        )
        .unwrap();
    };
    let first = models.describe("red").unwrap().model;
    let reddish = Embedding::of(&[1.0, 0.0, 0.5]);
    assert!(!is_candidate(&models.describe("red").unwrap(), &reddish));
    assert_eq!(MODELS.model(Job::Scenes), Ok(first));

    settings("threshold = 0.25");
    let description = models.describe("red").unwrap();
    assert_eq!(
        (description.model, is_candidate(&description, &reddish)),
        (first, true)
    );
    settings("mean = [0.4, 0.4, 0.4]");
    let second = models.analyse(Job::Scenes, &picture("things/cat")).unwrap();
    assert_ne!(second.0, first);

    fs::rename(&scenes, &aside).unwrap();
    assert_eq!(models.describe("red"), Err(VisionError::NoModel));
    fs::rename(&aside, &scenes).unwrap();
    models.unload();
    assert_eq!(
        models.analyse(Job::Scenes, &picture("things/cat")),
        Ok(second)
    );
}

#[test]
fn a_truncated_or_missing_file_is_named() {
    for (file, reason) in [
        ("image.onnx", "damaged"),
        ("text.onnx", "damaged"),
        ("tokenizer.json", "not a tokenizer"),
    ] {
        let folder = scene_folder();
        let models = before_the_others(&folder);
        let path = folder.path().join("scenes").join(file);
        models.model(Job::Scenes).unwrap();
        halve(&path);
        assert_unusable(&models, Job::Scenes, file, reason);
        fs::write(&path, "").unwrap();
        assert_unusable(&models, Job::Scenes, file, reason);
        fs::remove_file(&path).unwrap();
        assert_unusable(&models, Job::Scenes, file, "missing");
    }
}

#[test]
fn wrong_settings_are_explained() {
    for (text, file, reason) in [
        (
            "size = 100000",
            "model.toml",
            "size must be from 16 to 1024",
        ),
        ("sise = 32", "model.toml", "unknown field `sise`"),
        ("size = 64", "image.onnx", "not a model for this job"),
        ("size = 32", "text.onnx", "not a model for this job"),
    ] {
        let folder = scene_folder();
        fs::write(folder.path().join("scenes/model.toml"), text).unwrap();
        assert_unusable(&before_the_others(&folder), Job::Scenes, file, reason);
    }
}

#[test]
fn a_model_for_another_job_is_refused() {
    let detector = "test-models/faces/detect.onnx";
    let tiny = "test-scenes/scenes/image.onnx";
    let folder = folder_with(&[
        ("faces/detect.onnx", detector),
        ("faces/embed.onnx", tiny),
        ("things/classify.onnx", detector),
        ("text/detect.onnx", detector),
        ("text/read.onnx", tiny),
    ]);
    let models = before_the_others(&folder);
    assert_unusable(
        &models,
        Job::Faces,
        "embed.onnx",
        "not a model for this job",
    );
    assert_unusable(
        &models,
        Job::Things,
        "classify.onnx",
        "not a model for this job",
    );
    assert_unusable(
        &models,
        Job::Text,
        "read.onnx",
        "does not list its characters",
    );
}

#[test]
fn without_models_or_the_runtime_there_is_an_error() {
    assert_eq!(
        Models::new(Vec::new()).model(Job::Faces),
        Err(VisionError::NoModel)
    );
    assert_eq!(
        Models::new(vec![cached("test-scenes")]).model(Job::Scenes),
        Err(VisionError::NoRuntime)
    );
}
