package io.corduroy.servers.powercut;

import jakarta.annotation.Resource;
import jakarta.jms.ConnectionFactory;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.transaction.UserTransaction;
import java.io.IOException;
import javax.sql.DataSource;

/** Books a text, whose last word chooses the resources and their order. */
@WebServlet("/calls")
public class BookingServlet extends HttpServlet {
    private static final long serialVersionUID = 1L;

    @Resource(name = "jms/corduroy")
    private transient ConnectionFactory connections;

    @Resource(name = "jdbc/bookings")
    private transient DataSource database;

    @Resource
    private transient UserTransaction transaction;

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        String text = request.getParameter("call");
        if (text.equals("build")) {
            response.getWriter().println(getServletContext().getInitParameter("build"));
            return;
        }
        try {
            transaction.begin();
            if (text.endsWith("message-first")) {
                Booking.send(connections, text);
            }
            Booking.write(database, text);
            if (text.endsWith("row-first")) {
                Booking.send(connections, text);
            }
            transaction.commit();
        } catch (Exception e) {
            throw new IOException(e);
        }
    }
}
