// A paper that was photographed or scanned. It has no date, so that the same pictures always give the same file.
#set document(title: "Document numérisé", date: none)
#set text(lang: "fr")

#for (index, name) in json(bytes(sys.inputs.document)).enumerate() {
  context {
    let size = measure(image(name))
    page(
      paper: "a4",
      margin: 0pt,
      flipped: size.width > size.height,
      image(name, width: 100%, height: 100%, fit: "contain", alt: "Page " + str(index + 1)),
    )
  }
}
