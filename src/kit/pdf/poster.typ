// One picture on an A3 page, turned to suit it.
#let data = json(bytes(sys.inputs.document))
#set document(title: data.title, date: none)
#set text(lang: data.lang, font: "Source Sans 3")

#let picture(..size) = image(bytes(data.svg), format: "svg", alt: data.title, ..size)
#context {
  let size = measure(picture())
  page(paper: "a3", margin: 8mm, flipped: size.width > size.height, picture(width: 100%, height: 100%, fit: "contain"))
}
