// Draws slides (`slide-layout.ts`). It follows `brochure-parts.typ`.
#set page(width: 960pt, height: 540pt, margin: 0pt, background: none, footer: none)
#set text(top-edge: 0.93em, bottom-edge: -0.27em, hyphenate: false)
#set par(leading: 0pt, spacing: 0pt)

#let styled(it) = text(size: it.size * 1pt, fill: rgb(it.colour), weight: if it.isBold { "bold" } else { "regular" }, it.text)
#let aligned(it) = (left: left, center: center, right: right).at(it.align) + (top: top, middle: horizon, bottom: bottom).at(it.valign)
#let placed(it, body) = place(top + left, dx: it.x * 1pt, dy: it.y * 1pt, block(width: it.w * 1pt, height: it.h * 1pt, body))

#let slide-text(it, is-cover) = {
  let body = styled(it)
  show heading: set par(leading: 0pt)
  show heading: one => block(one.body)
  show title: one => block(one.body)
  set align(aligned(it))
  if it.role in ("number", "decoration") { pdf.artifact(body) } else if it.role == "text" { par(body) } else if is-cover { title(body) } else { heading(level: 1, body) }
}

#let slide-table(it) = {
  let rows = it.rows.map(row => row.cells.map(cell => table.cell(align: aligned(cell), inset: (x: 0.35 * cell.size * 1pt), stroke: (bottom: 1pt + rgb(row.rule)), styled(cell))))
  if it.hasHead { rows.at(0) = table.header(..rows.at(0)) }
  table(columns: it.widths.map(w => w * 1pt), rows: it.rows.map(row => row.h * 1pt), stroke: none, ..rows.flatten())
}

#let slide-shape(it, is-cover) = placed(it, {
  if it.kind == "box" {
    let paint = if it.isDashed { (stroke: (paint: rgb(it.fill), dash: "dashed")) } else { (fill: rgb(it.fill)) }
    pdf.artifact(rect(width: 100%, height: 100%, radius: it.radius * 1pt, ..paint))
  }
  if it.kind == "image" {
    let picture = image.with(bytes(it.svg), format: "svg", width: 100%, height: 100%, fit: if it.isCropped { "cover" } else { "contain" })
    if it.alt == "" { pdf.artifact(picture()) } else { picture(alt: it.alt) }
  }
  if it.kind == "text" and it.text.trim() != "" { slide-text(it, is-cover) }
  if it.kind == "table" { slide-table(it) }
})

// A chart or a timeline is one figure, whose alternative text gives its values.
#for (rank, slide) in data.slides.enumerate() {
  page(fill: rgb(slide.fill), for part in slide.parts {
    let shapes = for it in part.shapes { slide-shape(it, rank == 0) }
    if part.kind in ("chart", "timeline") and part.alt != "" {
      place(top + left, figure(alt: part.alt, numbering: none, block(width: 960pt, height: 540pt, shapes)))
    } else if part.kind == "points" {
      for it in part.shapes.filter(it => it.kind == "box") { slide-shape(it, false) }
      list(marker: [], body-indent: 0pt, indent: 0pt, spacing: 0pt, ..part.shapes.filter(it => it.kind == "text").map(it => block(height: 0pt, slide-shape(it, false))))
    } else { shapes }
  })
}
