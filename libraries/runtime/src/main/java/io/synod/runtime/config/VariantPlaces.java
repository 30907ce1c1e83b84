package io.synod.runtime.config;

import io.synod.node.variant.VariantText;
import java.io.File;
import java.io.IOException;
import java.net.JarURLConnection;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** Where the files of variants are: in some directories, or else at the top of the class path. */
final class VariantPlaces {
  /** A file, perhaps in a jar. */
  record Place(Optional<Path> jar, Path file) {
    /** Reads a file, or throws. */
    interface Reader<T> {
      T read(Path file) throws InvalidConfigurationException;
    }

    <T> T read(Reader<T> reader) throws IOException, InvalidConfigurationException {
      if (jar.isEmpty()) {
        return reader.read(file);
      }
      try (FileSystem zip = FileSystems.newFileSystem(jar.get())) {
        return reader.read(zip.getPath(file.toString()));
      }
    }

    /** Adds the jar to a text that begins with the name of a file. */
    String inJar(String text) {
      return jar.map(path -> path + "!/").orElse("") + text;
    }

    @Override
    public String toString() {
      return inJar(file.toString());
    }
  }

  private final List<Path> directories;
  private final ClassLoader loader;

  VariantPlaces(List<Path> directories, ClassLoader loader) {
    this.directories = directories;
    this.loader = loader;
  }

  /** The places for the base of the variant in that file. */
  VariantPlaces beside(Place place) {
    return new VariantPlaces(
        place.jar().isPresent() ? List.of() : List.of(place.file().resolveSibling("")), loader);
  }

  /** The file for a name or a path. Refuses a name that two files of one place have. */
  Optional<Place> find(String name) {
    List<String> names = fileNames(name);
    for (Path directory : directories) {
      List<Place> found = names.stream().map(each -> directory.resolve(each).normalize())
          .filter(Files::isRegularFile).map(file -> new Place(Optional.empty(), file)).toList();
      if (!found.isEmpty()) {
        return single(name, found);
      }
    }
    return single(name, names.stream().flatMap(this::onClassPath).distinct().toList());
  }

  /** Says where {@link #find} looks. */
  String searched(String name) {
    String file = VariantText.isPath(name) ? name : name + VariantText.EXTENSIONS.get(0);
    String where = directories.stream().map(directory -> directory.resolve(file))
        .map(path -> path.toAbsolutePath().normalize().toString())
        .distinct().collect(Collectors.joining(" or "));
    return VariantText.isPath(name) || where.isEmpty()
        ? "there is no file " + (where.isEmpty() ? file + " in a jar" : where)
        : "there is no file " + where + ", and no jar has " + file;
  }

  /** The names of all configuration files in these places, without their extensions. */
  SortedSet<String> names() {
    List<Path> places = new ArrayList<>(directories);
    Stream.of(System.getProperty("java.class.path", "").split(File.pathSeparator))
        .filter(entry -> !entry.isEmpty()).map(Path::of).forEach(places::add);
    SortedSet<String> names = new TreeSet<>();
    places.stream().flatMap(place -> entries(place).stream()).filter(file -> !file.contains("/"))
        .forEach(file -> VariantText.EXTENSIONS.stream().filter(file::endsWith).forEach(
            extension -> names.add(file.substring(0, file.length() - extension.length()))));
    return names;
  }

  private static List<String> entries(Path place) {
    try {
      if (Files.isDirectory(place)) {
        try (Stream<Path> files = Files.list(place)) {
          return files.map(file -> file.getFileName().toString()).toList();
        }
      }
      try (ZipFile jar = new ZipFile(place.toFile())) {
        return jar.stream().map(ZipEntry::getName).toList();
      }
    } catch (IOException e) {
      return List.of(); // a class path may name what does not exist
    }
  }

  private static List<String> fileNames(String name) {
    return VariantText.EXTENSIONS.stream().anyMatch(name::endsWith) ? List.of(name)
        : VariantText.EXTENSIONS.stream().map(name::concat).toList();
  }

  private static Optional<Place> single(String name, List<Place> found) {
    if (found.size() > 1) {
      throw new IllegalArgumentException("two files are the variant " + name + ": " + found.get(0)
          + " and " + found.get(1) + "; remove one");
    }
    return found.stream().findFirst();
  }

  private Stream<Place> onClassPath(String file) {
    try {
      List<Place> places = new ArrayList<>();
      for (URL url : Collections.list(loader.getResources(file))) {
        places.add(url.openConnection() instanceof JarURLConnection jar
            ? new Place(
                Optional.of(Path.of(jar.getJarFileURL().toURI())), Path.of(jar.getEntryName()))
            : new Place(Optional.empty(), Path.of(url.toURI())));
      }
      return places.stream();
    } catch (IOException | URISyntaxException e) {
      throw new IllegalArgumentException(file + " cannot be read from the class path: " + e, e);
    }
  }
}
