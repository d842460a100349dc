// What `designed.typ` and `slides.typ` start with. It receives data only (sys.inputs.document, JSON), and never evaluates a text.
#let data = json(bytes(sys.inputs.document))
#let at = data.at
#let ink = rgb("#12232b")

#set document(
  title: data.title,
  date: datetime(year: at.at(0), month: at.at(1), day: at.at(2), hour: at.at(3), minute: at.at(4), second: at.at(5)),
)
#set text(lang: data.lang, font: ("Source Sans 3", "Libertinus Serif", ..data.at("hostFonts", default: ()), "DejaVu Sans Mono"), fallback: "hostFonts" in data, size: 11pt, fill: ink)

// The standard refuses an image without a description.
#let photo(it, ..size) = if it.alt == "" { pdf.artifact(image(bytes(it.svg), format: "svg", ..size)) } else {
  image(bytes(it.svg), format: "svg", alt: it.alt, ..size)
}

// The shapes of `kit/blocks/shapes.ts`. Their positions are in points.
#let styled(it) = text(
  size: it.size * 1pt, fill: rgb(it.colour), weight: if it.isBold { "bold" } else { "regular" },
  top-edge: 0.93em, bottom-edge: -0.27em, hyphenate: false, it.text,
)
#let aligned(it) = (left: left, center: center, right: right).at(it.align) + (top: top, middle: horizon, bottom: bottom).at(it.valign)
#let placed(it, body) = place(top + left, dx: it.x * 1pt, dy: it.y * 1pt, block(width: it.w * 1pt, height: it.h * 1pt, body))
#let draw-shape(it) = placed(it, {
  if it.kind == "box" {
    let paint = if it.isDashed { (stroke: (paint: rgb(it.fill), dash: "dashed")) } else { (fill: rgb(it.fill)) }
    pdf.artifact(rect(width: 100%, height: 100%, radius: it.radius * 1pt, ..paint))
  }
  if it.kind == "image" { photo(it, width: 100%, height: 100%, fit: if it.isCropped { "cover" } else { "contain" }) }
  if it.kind == "text" and it.text.trim() != "" {
    set par(leading: 0pt)
    align(aligned(it), if it.role == "text" { par(styled(it)) } else { pdf.artifact(styled(it)) })
  }
})
