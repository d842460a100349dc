// Draws the shapes of slides (`slide-shapes.ts`). It follows `brochure-parts.typ`.
#set page(width: 960pt, height: 540pt, margin: 0pt, background: none, footer: none)
#set text(top-edge: 0.93em, bottom-edge: -0.27em, hyphenate: false)
#set par(leading: 0pt, spacing: 0pt)

#let written(it, is-cover) = {
  let body = text(size: it.size * 1pt, fill: rgb(it.colour), weight: if it.isBold { "bold" } else { "regular" }, it.text)
  show heading: set par(leading: 0pt)
  show heading: one => block(one.body)
  show title: one => block(one.body)
  set align((left: left, center: center, right: right).at(it.align) + (top: top, middle: horizon, bottom: bottom).at(it.valign))
  if it.role in ("number", "decoration") { pdf.artifact(body) } else if it.role == "text" { par(body) } else if is-cover { title(body) } else { heading(level: 1, body) }
}

#for (rank, slide) in data.slides.enumerate() {
  page(fill: rgb(slide.fill), for it in slide.shapes {
    place(dx: it.x * 1pt, dy: it.y * 1pt, block(width: it.w * 1pt, height: it.h * 1pt, {
      if it.kind == "box" { pdf.artifact(rect(width: 100%, height: 100%, radius: it.radius * 1pt, fill: rgb(it.fill))) }
      if it.kind == "image" { photo(it, width: 100%, height: 100%, fit: if it.isCropped { "cover" } else { "contain" }) }
      if it.kind == "text" and it.text.trim() != "" { written(it, rank == 0) }
    }))
  })
}
